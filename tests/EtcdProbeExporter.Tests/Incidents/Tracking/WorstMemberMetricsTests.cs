using System.Text;
using System.Text.Json;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Incidents.Journal;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.MemberMetrics;
using EtcdProbeExporter.Reports.Json;
using EtcdProbeExporter.Tests.Reports;
using static EtcdProbeExporter.Tests.Reports.TestMetrics;

namespace EtcdProbeExporter.Tests.Incidents.Tracking;

public sealed class WorstMemberMetricsTests
{
    [Fact]
    public void Incident_keeps_the_longest_stall_although_the_p99_is_low()
    {
        var recorder = new TestIncidentRecorder();

        recorder.Record(Stalled(m => m.WithStalls(3, count: 1)));
        recorder.Record(Stalled(m => m.WithStalls(2, count: 1)));

        recorder.LatestIncident.MemberMetrics!.Select(member => member.LongestWalFsyncSeconds).Should().Equal(3, null, null);
    }

    [Fact]
    public void Incident_keeps_the_highest_value_of_each_measurement()
    {
        var recorder = new TestIncidentRecorder();

        recorder.Record(Stalled(m => m with { WalFsync = Disk(8), PeerRoundTrips = [Link(3, 0.2), Link(9, 2)], OpenFiles = 900 }));
        recorder.Record(Stalled(m => m with
        {
            CpuCores = 1.5,
            LeaderChanges = 2,
            WritesPerSecond = double.NaN,
            MaxOpenFiles = 4096,
            PeerRoundTrips = [Link(2, 0.001), Link(3, 1) with { IsSinceStart = true }],
        }));

        recorder.LatestIncident.MemberMetrics.Should().HaveCount(3).And.HaveElementAt(0, new WorstMemberMetrics
        {
            Endpoint = "m1:2379",
            Member = "m1",
            WalFsyncP99Seconds = 8,
            BackendCommitP99Seconds = 0.004,
            PeerRoundTripP99Seconds = 0.2,
            SlowestPeer = "m3",
            CpuCores = 1.5,
            GcPauseSeconds = 0.0005,
            ResponseTimeSeconds = 0.01,
            ResidentMemoryBytes = 50_000_000,
            WritesPerSecond = 1.5,
            LeaderChanges = 2,
            OpenFiles = 900,
            MaxOpenFiles = 1024,
        });
    }

    [Fact]
    public void Sample_from_before_the_incident_is_ignored()
    {
        var recorder = new TestIncidentRecorder();

        recorder.Record(Stalled(m => m with { SampledAt = m.SampledAt - TimeSpan.FromSeconds(30) }));

        recorder.LatestIncident.MemberMetrics!.Select(m => m.Member).Should().Equal("m2", "m3");
    }

    [Theory]
    [InlineData(20, false)]
    [InlineData(80, true)]
    public void Window_that_covers_the_previous_incident_is_ignored(int pause, bool isRecorded)
    {
        var recorder = new TestIncidentRecorder();
        recorder.Record(Stalled(m => m), 5);
        recorder.Record(Cluster(), pause);

        recorder.Record(Stalled(m => m));

        recorder.History.Incidents.Should().HaveCount(2);
        (recorder.LatestIncident.MemberMetrics is not null).Should().Be(isRecorded);
    }

    [Fact]
    public void Slow_fsync_that_completes_as_the_incident_ends_is_counted()
    {
        var recorder = new TestIncidentRecorder();
        recorder.Record(Stalled(m => m), 5);
        recorder.Record(Cluster(), 6);

        recorder.Record(Cluster((_, m) => m with { RecentWalFsync = Disk(30, count: 1) }));
        recorder.Record(Cluster(), 20);

        recorder.LatestIncident.Ended.Should().NotBeNull();
        ReadJournal(recorder).Incidents.Single().MemberMetrics![0].WalFsyncP99Seconds.Should().Be(30);
    }

    [Theory]
    [InlineData(true, 3)]
    [InlineData(false, 0.02)]
    public void Values_survive_a_restart_and_grow_only_if_the_incident_continues(bool continues, double expectedCores)
    {
        var first = new TestIncidentRecorder();
        first.Record(Stalled(m => m with { WalFsync = Disk(8) }), 20);
        var second = new TestIncidentRecorder(ReadJournal(first));
        second.AdvanceWallClock(TimeSpan.FromSeconds(21));

        second.Record(continues ? Stalled(m => m with { CpuCores = 3 }) : Cluster((_, m) => m with { CpuCores = 3 }), 20);

        second.History.Incidents.Single().MemberMetrics![0].Should()
            .BeEquivalentTo(new { WalFsyncP99Seconds = 8, CpuCores = expectedCores });
    }

    [Fact]
    public void Changing_values_cause_no_additional_journal_writes()
    {
        var (steady, growing) = (new TestIncidentRecorder(), new TestIncidentRecorder());

        foreach (var second in Enumerable.Range(1, 60))
        {
            steady.Record(TestClusters.HungLeader());
            growing.Record(Stalled(m => m with { CpuCores = second }));
        }

        growing.Lines.Count(line => line.Incident is not null).Should().Be(steady.Lines.Count(line => line.Incident is not null));
    }

    [Fact]
    public void Large_cluster_keeps_a_bounded_number_of_members_including_the_slowest()
    {
        var incident = new Incident { Id = "i", Cluster = "prod", Began = TestClusters.Now, Faults = [] };

        WorstMetricsAccumulator.Update(incident, Cluster((n, m) => n == 40 ? m with { WalFsync = Disk(1) } : m, 50), previous: null)
            .Should().HaveCount(WorstMetricsAccumulator.MaxMembers).And.Contain(m => m.Member == "m40");
    }

    [Fact]
    public void JSON_has_the_values()
    {
        var recorder = new TestIncidentRecorder();
        recorder.Record(Stalled(m => m with { WalFsync = Disk(8), PeerRoundTrips = [Link(3, 0.2)] }));
        recorder.Record(Cluster(), 20);
        var incidents = recorder.History.Incidents;

        JsonSerializer.Serialize(new IncidentsDocument { Incidents = incidents }, IncidentJson.Compact.IncidentsDocument).Should()
            .Contain("\"member_metrics\":[{\"endpoint\":\"m1:2379\",\"member\":\"m1\",\"wal_fsync_p99_seconds\":8,");
    }

    /// <summary>Returns a cluster in which m1 is stalled and has the changed metrics.</summary>
    private static ClusterState Stalled(Func<MemberMetricsSummary, MemberMetricsSummary> change) =>
        TestClusters.HungLeader().WithEndpoints((n, e) => e with { Metrics = n == 1 ? change(Calm(n)) : Calm(n) });

    private static JournalContent ReadJournal(TestIncidentRecorder recorder) =>
        JournalContent.Parse(recorder.Lines.Select(line => Encoding.UTF8.GetString(line.ToBytes())));
}
