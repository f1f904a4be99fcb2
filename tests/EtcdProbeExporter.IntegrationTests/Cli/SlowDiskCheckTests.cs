using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Cli;

/// <summary>
/// Tests that the check subcommand names slow disks. It does not blame the disk of a member whose last metrics response was slow, and the
/// load of other tests can delay the responses of all members at once.
/// </summary>
[Collection(ExclusiveTests.Name)]
public sealed class SlowDiskCheckTests
{
    [EtcdFact("strace")]
    public async Task Slow_fsyncs_fail_the_check_and_are_the_cause_of_the_slow_puts()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var first = await etcd.Members[0].DelayFdatasyncAsync(TimeSpan.FromMilliseconds(400));
        await using var second = await etcd.Members[1].DelayFdatasyncAsync(TimeSpan.FromMilliseconds(400));
        await using var third = await etcd.Members[2].DelayFdatasyncAsync(TimeSpan.FromMilliseconds(400));

        var (code, output, _) = await ExporterProcess.RunAsync(["check", "-o", "json", "--endpoints", etcd.Endpoints]);

        code.Should().Be(1, output);

        // One slow metrics response keeps a member out of the finding, so AlertDiagnosisTests checks the named members in a replay.
        output.Should().ContainAll("WAL fsync is slow", "\"cause\": \"slow_disk\"", "puts through");
    }
}
