using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;

namespace EtcdProbeExporter.Tests.Findings;

public sealed class DiskFindingTests
{
    [Theory]
    [InlineData(0, null)]
    [InlineData(1, null)] // A single slow write may be chance.
    [InlineData(2, null)]
    [InlineData(3, "is slow: 3 of the last 30 writes took 10 ms or longer, up to 40 ms")]
    public void A_disk_is_slow_when_a_tenth_of_its_writes_is(int slow, string? what) =>
        About(Disk(30, slow)).Should().Be(what is null ? null : $"EtcdWalFsyncSlow the disk on the exporter's node (/data) {what}");

    [Fact]
    public void One_slow_write_of_the_first_few_says_nothing() => About(Disk(3, 1)).Should().BeNull();

    [Fact]
    public void A_write_that_does_not_return_is_told_before_all_else() =>
        About(Disk(30, 30) with { InFlight = TimeSpan.FromSeconds(5), Trouble = "a write is blocked" })
            .Should().Be("EtcdDiskStalled the disk on the exporter's node (/data) is stalled: a write has been blocked for 5 s");

    [Fact]
    public void A_disk_that_cannot_be_measured_says_why() =>
        About(Disk(0, 0) with { Trouble = "no such directory" })
            .Should().Be("EtcdDiskStalled the disk on the exporter's node (/data) cannot be probed: no such directory");

    [Fact]
    public void It_is_evidence_and_changes_no_exit_code() =>
        DiskFinding.Of(Disk(30, 30))!.Level.Should().Be(Severity.Info);

    private static string? About(DiskSnapshot disk) => DiskFinding.Of(disk) is { } finding ? $"{finding.Runbook} {finding.Text}" : null;

    private static DiskSnapshot Disk(int writes, int slow) => new("/data", TimeSpan.Zero, 0,
        [.. Enumerable.Range(0, writes).Select(i => TimeSpan.FromMilliseconds(i < slow ? 10 * (i + 2) : 9.9))]);
}
