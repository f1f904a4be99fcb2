using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.HarnessChecks;

/// <summary>Tests what the other tests would not notice: a wrong etcd release, and processes or files that are left behind.</summary>
public sealed class EtcdClusterTests
{
    private static readonly string[] PutCommand = ["put", "k", "v"];

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Cluster_runs_the_release_under_test_and_cleans_up_on_dispose()
    {
        var etcd = await EtcdCluster.StartAsync();
        var processes = etcd.Members.Select(m => m.ProcessId).ToList();
        try
        {
            (await RunningProcess.RunAsync(etcd.Release.Etcd, ["--version"])).Should()
                .StartWith($"etcd Version: {EtcdRelease.UnderTest.Name}.");
            (await etcd.EtcdctlAsync(PutCommand)).Trim().Should().Be("OK");
            (await etcd.GetRevisionAsync()).Should().Be(2);
            processes.Should().OnlyContain(p => Directory.Exists($"/proc/{p}"));
        }
        finally
        {
            await etcd.DisposeAsync();
        }

        processes.Should().NotContain(p => Directory.Exists($"/proc/{p}"));
        Directory.Exists(etcd.DataDirectory).Should().BeFalse();
    }
}
