using System.Text;
using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Tests.Etcd;

public sealed class MemberReadingTests
{
    [Theory]
    [InlineData("etcd_disk_defrag_inflight 1\netcd_disk_wal_fsync_duration_seconds_count 1.5e+06\n", true, 1.5e6)]
    [InlineData(
        "# TYPE etcd_disk_defrag_inflight gauge\netcd_disk_defrag_inflight 0\netcd_disk_wal_fsync_duration_seconds_count 7", false, 7)]
    [InlineData("etcd_disk_wal_fsync_duration_seconds_count 7\netcd_disk_wal_fsync_duration_seconds_sum 9\n", null, 7)]
    public async Task The_lines_that_matter_are_found(string text, bool? defragmenting, double syncs) =>
        (await ReadAsync(text)).Should().BeEquivalentTo(
            // Without buckets, every fsync counts as slow.
            new MemberReading(TimeSpan.FromSeconds(3), defragmenting, syncs) { SlowSyncs = syncs });

    [Fact]
    public async Task Slow_syncs_are_those_above_one_edge_of_both_histograms() => (await ReadAsync("""
        etcd_disk_backend_commit_duration_seconds_bucket{le="0.032"} 1
        etcd_disk_backend_commit_duration_seconds_bucket{le="0.064"} 8
        etcd_disk_backend_commit_duration_seconds_count 10
        etcd_disk_wal_fsync_duration_seconds_bucket{le="0.064"} 70
        etcd_disk_wal_fsync_duration_seconds_bucket{le="0.128"} 99
        etcd_disk_wal_fsync_duration_seconds_count 100
        """))!.SlowSyncs.Should().Be(32);

    [Theory]
    [InlineData("")]
    [InlineData("<html>")]
    [InlineData("etcd_disk_wal_fsync_duration_seconds_count many\n")]
    public async Task Something_else_is_no_reading(string text) => (await ReadAsync(text)).Should().BeNull();

    [Theory]
    [InlineData("etcd_disk_wal_fsync_duration_seconds_count 2\netcd_server_proposals_committed_total 9", true)]
    [InlineData("etcd_disk_wal_fsync_duration_seconds_count 3\netcd_server_proposals_committed_total 8", true)]
    [InlineData("etcd_disk_wal_fsync_duration_seconds_count 2\netcd_server_proposals_committed_total 8", false)]
    public async Task A_log_goes_on_where_syncs_end_or_proposals_are_committed_without_any(string later, bool goesOn)
    {
        var before = await ReadAsync("etcd_disk_wal_fsync_duration_seconds_count 2\netcd_server_proposals_committed_total 8");

        (await ReadAsync(later))!.HasWrittenSince(before!).Should().Be(goesOn);
    }

    [Fact]
    public async Task What_it_sends_its_peers_is_read_for_each_and_so_are_reads_without_an_answer()
    {
        var reading = await ReadAsync(
            """
            etcd_disk_wal_fsync_duration_seconds_count 2
            etcd_network_peer_sent_bytes_total{To="5a2"} 1.23e+03
            etcd_network_peer_sent_bytes_total{To="720"} 40
            etcd_server_slow_read_indexes_total 3
            """);

        (reading!.SlowReads, reading.SentToPeers[0], reading.SentToPeers[1], reading.SentToPeers.Count).Should().Be((3, 1230, 40, 2));
    }

    /// <summary>A member whose WAL advances is receiving entries, even if something else on it hangs.</summary>
    [Theory]
    [InlineData(7, 900, true)]
    [InlineData(8, 900, false)]
    [InlineData(7, 40, false)]
    [InlineData(7, 90, false)]
    public void Entries_are_lost_where_heartbeats_are_answered_and_the_log_stands(double syncs, double sent, bool areLost)
    {
        var first = new MemberReading(TimeSpan.Zero, false, 7) { SentToPeers = [100, 100] };

        var next = first with { At = TimeSpan.FromSeconds(1.5), LogSyncs = syncs, SentToPeers = [140, 100 + sent] };

        StorageSight.None.After(first).After(next)
            .AnswersLeader.Should().Be(areLost);
    }

    [Fact]
    public async Task Lines_are_whole_wherever_the_blocks_break()
    {
        var text = string.Concat(Enumerable.Range(0, 30_000).Select(i => $"line {i}\n")) + "last";
        var lines = new List<string>();
        using var body = new MemoryStream(Encoding.UTF8.GetBytes(text));

        await MetricLines.ReadAsync(body, line => lines.Add(Encoding.UTF8.GetString(line)), CancellationToken.None);

        lines.Should().Equal(text.Split('\n'));
    }

    [Fact]
    public async Task A_line_without_end_is_refused()
    {
        using var body = new MemoryStream(new byte[1_000_000]);

        await FluentActions.Awaiting(() => MetricLines.ReadAsync(body, static _ => { }, CancellationToken.None)).Should()
            .ThrowAsync<IOException>();
    }

    private static async Task<MemberReading?> ReadAsync(string text)
    {
        var reader = new MemberReading.Reader();
        using var body = new MemoryStream(Encoding.UTF8.GetBytes(text));
        await MetricLines.ReadAsync(body, reader.Add, CancellationToken.None);
        return reader.Read(TimeSpan.FromSeconds(3));
    }

    [Fact]
    public void Of_lines_that_come_twice_the_last_count_counts_and_any_that_says_so_defragments()
    {
        var reader = new MemberReading.Reader();
        string[] lines =
        [
            "etcd_disk_defrag_inflight 1", "etcd_disk_wal_fsync_duration_seconds_count 7",
            "etcd_disk_defrag_inflight 1", "etcd_disk_wal_fsync_duration_seconds_count 8",
        ];
        foreach (var line in lines)
        {
            reader.Add(System.Text.Encoding.UTF8.GetBytes(line));
        }

        reader.Read(TimeSpan.FromSeconds(1)).Should()
            .BeEquivalentTo(new MemberReading(TimeSpan.FromSeconds(1), true, 8) { SlowSyncs = 8 });
    }
}
