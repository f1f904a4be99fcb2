using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Incidents.Tracking;

/// <summary>Tests the measured impact of an incident and how the headline reports it.</summary>
public sealed class IncidentCostTests
{
    private readonly TestIncidentRecorder _recorder = new();

    /// <summary>The outage is shorter than one interval plus one timeout, so the cluster is never marked not writable.</summary>
    [Theory]
    [InlineData(4, Phrases.OnAllEndpoints, "5 s")]
    [InlineData(0, "lost quorum")]
    public void Short_write_outage_is_not_reported_as_a_writable_cluster(int failedAfter, params string[] facts)
    {
        _recorder.Record(TestClusters.Healthy());
        _recorder.Record(MarkWritable(TestIncidentRecorder.CreateCluster(leader: 0, 1, 2), failedAfter), 4);
        _recorder.LatestIncident.Sentence.Should().NotContain(Phrases.StillWritable);

        _recorder.Record(TestClusters.Healthy(), 11);

        _recorder.LatestIncident.Sentence.Should().Mention(facts).And.NotContain(Phrases.RemainedWritable);
    }

    [Fact]
    public void Failed_writes_belong_to_the_stall_although_the_member_was_first_found_to_be_a_stale_leader()
    {
        var hung = TestClusters.HungLeader();
        _recorder.Record(TestClusters.Healthy());
        _recorder.Record(hung with { Endpoints = TestClusters.Healthy().Endpoints }, 2);
        _recorder.LatestIncident.Faults.Should().Contain(row => row.Endpoint == "m1:2379" && !row.FailsWrites);

        _recorder.Record(hung, 10);

        _recorder.LatestIncident.Sentence.Should().Contain("Writes through m1 have failed for ");
    }

    /// <summary>Some faults are detected only after several ticks, so writes fail before the incident opens.</summary>
    [Theory]
    [InlineData(5, 2)]
    [InlineData(-100, 0)]
    public void Failed_writes_count_from_the_beginning_of_the_incident(int failedAt, int failed)
    {
        _recorder.AdvanceWallClock(TimeSpan.FromSeconds(failedAt));
        _recorder.ReportPut(5, FailureReason.Timeout);
        _recorder.ReportPut(5, FailureReason.Timeout);
        _recorder.Record(TestClusters.Healthy(), 10 - failedAt);

        _recorder.Record(TestIncidentRecorder.CreateCluster(leader: 2, 1));

        _recorder.LatestIncident.Began.Should().BeCloseTo(TestClusters.Now, TimeSpan.FromSeconds(1));
        _recorder.LatestIncident.Cost.WritesFailed.Should().Be(failed);
    }

    /// <summary>
    /// Marks the cluster as writable, although the cluster probe's put failed the given number of seconds after the last acknowledgment.
    /// </summary>
    private static ClusterState MarkWritable(ClusterState state, int failedAfter) => state with
    {
        Probes = state.Probes with
        {
            IsWritable = true,
            Operations = [.. state.Probes.Operations.Select(o => o with
            {
                Last = o.Last!.Value with { EndedAtUtc = TestClusters.Now.AddSeconds(failedAfter) },
            })],
        },
    };
}
