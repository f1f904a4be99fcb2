using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Cli;

/// <summary>Tests that check uses the thresholds from which the alerting rules were generated.</summary>
public sealed class RuleThresholdTests
{
    [EtcdFact("strace")]
    public async Task Check_accepts_a_40_ms_fsync_only_with_higher_thresholds()
    {
        await using var etcd = await EtcdCluster.StartAsync(1);
        await using var delay = await etcd.Members[0].DelayWalFsyncAsync(TimeSpan.FromMilliseconds(40));
        await using var values = ConfigurationFile.CreateHighThresholds();

        var strict = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints]);
        var tolerant = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints, "--rules.values", values.Path]);

        // On a busy machine, a lack of CPU could explain 40 ms. check then reports the figure, and does not blame the disk.
        const string AboveThreshold = "WAL fsync (is|was recently) slow";
        strict.Output.Should().MatchRegex(AboveThreshold);
        tolerant.Output.Should().Contain(etcd.Endpoints, tolerant.Errors).And.NotMatchRegex(AboveThreshold);
    }
}
