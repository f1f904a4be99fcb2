using EtcdProbeExporter.Commands;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Tests.Commands;

/// <summary>Tests how <c>check-disk</c> evaluates and reports its measurements.</summary>
public sealed class DiskVerdictTests
{
    private static readonly DiskSpace Space = new(75_000_000_000, 270_000_000_000, (16_000_000, 17_000_000));

    [Theory]
    [InlineData(100, 1, 9.9, true)]
    [InlineData(100, 1, 500, true)]
    [InlineData(100, 2, 9.9, true)]
    [InlineData(100, 2, 10, false)]
    [InlineData(10_000, 100, 500, true)]
    [InlineData(10_000, 101, 500, false)]
    [InlineData(1, 1, 10, false)]
    public void One_write_in_a_hundred_may_take_as_long_as_it_likes(int writes, int slow, double milliseconds, bool isFit)
    {
        var verdict = DiskVerdict.Of(Syncs(writes, slow, milliseconds));

        verdict.IsFit.Should().Be(isFit);
        verdict.Longest.Should().Be(TimeSpan.FromMilliseconds(milliseconds));
        verdict.Median.Should().Be(TimeSpan.FromMilliseconds(writes == 1 ? milliseconds : 1));
    }

    [Theory]
    [InlineData(1, "fast enough for etcd")]
    [InlineData(50, "too slow for etcd")]
    public void The_answer_is_a_sentence_and_fits_a_terminal(int slow, string answer)
    {
        var measured = new DiskMeasurement([.. Syncs(100, slow, 12)], TimeSpan.FromSeconds(2), Space);

        var text = DiskText.Of("/var/lib/etcd", DiskVerdict.Of(measured.Syncs), measured, 80);

        text.Should().StartWith($"The disk that holds /var/lib/etcd is {answer}: ").And.Contain("\nwrites  50 per second")
            .And.Contain("\nspace   75 GB of 270 GB free\ninodes  16000000 of 17000000 free\n");
        (text + DiskText.Notice("/var/lib/etcd") + DiskText.Hangs("/var/lib/etcd", false, 80)).Split('\n')
            .Should().OnlyContain(line => line.Length <= 80);
    }

    [Fact]
    public void A_file_system_without_inodes_has_no_line_about_them()
    {
        var measured = new DiskMeasurement([.. Syncs(1, 1, 1)], TimeSpan.FromSeconds(1), Space with { Inodes = null });

        DiskText.Of("/a", DiskVerdict.Of(measured.Syncs), measured, 80).Should().EndWith(" free\n").And.NotContain("inodes");
    }

    private static IEnumerable<TimeSpan> Syncs(int writes, int slow, double milliseconds) =>
        Enumerable.Range(0, writes).Select(i => TimeSpan.FromMilliseconds(i < slow ? milliseconds : 1));
}
