using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Space;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Diagnostics.Checks.Space;

public sealed class DiskSpaceFindingTests
{
    /// <summary>The file system has 100 GB and 1,000 inodes.</summary>
    [Theory]
    [InlineData(10_000, 500, null, null)]
    [InlineData(9_000, 500, "disk_space_low", Severity.Warning)]
    [InlineData(4_000, 500, "disk_space_low", Severity.Critical)]
    [InlineData(100, 500, "disk_full", Severity.Critical)]
    [InlineData(50_000, 90, "disk_space_low", Severity.Warning)]
    [InlineData(50_000, 0, "disk_full", Severity.Critical)]
    public void Free_space_and_inodes_select_the_cause_and_severity(long freeMegabytes, long freeInodes, string? cause, object? level)
    {
        var finding = Evaluate(freeMegabytes, freeInodes);

        (finding?.Cause!.Name, (object?)finding?.Level).Should().Be((cause, level));
    }

    [Theory]
    [InlineData("127.0.0.1:2379", 1, "down_with_full_disk")]
    [InlineData("m1:2379", 1, "disk_full")] // The member may be on another node.
    [InlineData("127.0.0.1:2379", 4_000, "down")]
    public void Full_disk_is_freed_before_a_member_is_started(string address, long freeMegabytes, string cause)
    {
        ProbeOperation[] all = [ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status];
        var down = TestClusters.CreateEndpoint(1, null, 3, [.. all.Select(o => (o, FailureReason.Connect, "connection refused"))]) with
        {
            Address = EndpointAddress.Parse(address, false).Address!,
        };
        var state = TestClusters.CreateState(
            [down, TestClusters.CreateEndpoint(2, TestMembers.Status(2, 2)), TestClusters.CreateEndpoint(3, TestMembers.Status(3, 2))]);

        Diagnosis.Diagnose(state, null, Evaluate(freeMegabytes, 500)!).FirstStep!.Cause.Name.Should().Be(cause);
    }

    private static Finding? Evaluate(long freeMegabytes, long freeInodes) => DiskSpaceFinding.Evaluate(
        new DiskSnapshot("/data", TimeSpan.Zero, 0, [])
        {
            Space = new DiskSpace(freeMegabytes * 1_000_000, 100_000_000_000, (freeInodes, 1000)),
        }, Thresholds.Default);
}
