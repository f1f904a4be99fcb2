using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Tests.Views;

namespace EtcdProbeExporter.Tests.Findings;

/// <summary>Tests the measured impact of an incident and how the headline reports it.</summary>
public sealed class IncidentCostTests
{
    private readonly WatchedRounds _rounds = new();

    /// <summary>The outage is shorter than one interval plus one timeout, so the cluster is never marked not writable.</summary>
    [Theory]
    [InlineData(4, "Writes failed on all endpoints for 6 s")]
    [InlineData(0, "Writes through other endpoints may also have failed")]
    public void A_short_loss_of_all_writes_is_not_told_as_a_cluster_that_accepts_them(int failedAfter, string told)
    {
        _rounds.Watch(Reported.Healthy());
        _rounds.Watch(Still(WatchedRounds.Down(leader: 0, 1, 2), failedAfter), 4);
        _rounds.Newest.Sentence.Should().NotContain("still writable");

        _rounds.Watch(Reported.Healthy(), 11);

        _rounds.Newest.Sentence.Should().Contain(told).And.NotContain("remained writable");
    }

    /// <summary>Some faults are detected only after several ticks, so writes fail before the incident opens.</summary>
    [Theory]
    [InlineData(5, 2)]
    [InlineData(119, 2)]
    [InlineData(125, 0)]
    public void Writes_that_failed_shortly_before_belong_to_it(int rounds, int failed)
    {
        _rounds.Watch(Reported.Healthy());
        _rounds.Write(5, FailureReason.Timeout);
        _rounds.Write(5, FailureReason.Timeout);
        _rounds.Watch(Reported.Healthy(), rounds);

        _rounds.Watch(WatchedRounds.Down(leader: 2, 1));

        _rounds.Newest.Cost.WritesFailed.Should().Be(failed);
    }

    /// <summary>
    /// Marks the cluster as writable, although the cluster probe's put failed the given number of seconds after the last acknowledgment.
    /// </summary>
    private static Round Still(Round report, int failedAfter) => report with
    {
        Probes = report.Probes with
        {
            Writable = true,
            Operations = [.. report.Probes.Operations.Select(o => o with
            {
                Last = o.Last!.Value with { EndedAt = Reported.Now.AddSeconds(failedAfter) },
            })],
        },
    };
}
