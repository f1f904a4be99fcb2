using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Disk;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Tests.Diagnostics.Checks.Disk;

public sealed class DiskProbeFindingTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(1)] // A single slow write may be chance.
    [InlineData(2)]
    public void Disk_is_not_slow_when_under_a_tenth_of_its_writes_are_slow(int slow) =>
        FormatFinding(CreateSnapshot(30, slow)).Should().BeNull();

    [Fact]
    public void Disk_is_slow_when_a_tenth_of_its_writes_are_slow() =>
        FormatFinding(CreateSnapshot(30, 3)).Should().Mention("EtcdWalFsyncSlow", "/data", "3", "30", "25 ms", "50 ms");

    [Fact]
    public void Single_slow_write_among_the_first_few_is_not_reported() => FormatFinding(CreateSnapshot(3, 1)).Should().BeNull();

    [Fact]
    public void Blocked_write_takes_precedence_over_other_disk_findings() =>
        FormatFinding(CreateSnapshot(30, 30) with { InFlightDuration = TimeSpan.FromSeconds(5), Error = "a write is blocked" })
            .Should().Mention("EtcdDiskStalled", "/data", "stalled", "5 s");

    [Fact]
    public void Disk_that_cannot_be_probed_reports_the_error() =>
        FormatFinding(CreateSnapshot(0, 0) with { Error = "no such directory" })
            .Should().Mention("EtcdDiskStalled", "/data", "no such directory").And.NotContain("stalled");

    [Fact]
    public void Disk_finding_is_only_informational() =>
        DiskProbeFinding.Evaluate(CreateSnapshot(30, 30), Thresholds.Default)!.Level.Should().Be(Severity.Info);

    private static string? FormatFinding(DiskSnapshot disk) =>
        DiskProbeFinding.Evaluate(disk, Thresholds.Default) is { } finding ? $"{finding.Runbook} {finding.Text}" : null;

    private static DiskSnapshot CreateSnapshot(int writes, int slow) => new("/data", TimeSpan.Zero, 0,
        [.. Enumerable.Range(0, writes).Select(i => TimeSpan.FromMilliseconds(i < slow ? 10 * (i + 3) : 24.9))]);
}
