using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts;
using static EtcdProbeExporter.Tests.Verdicts.ProbedEndpoint;

namespace EtcdProbeExporter.Tests.Verdicts;

/// <summary>Tests lease problem detection from the ticks of keep-alives and puts. The first tick began at second 1.</summary>
public sealed class LeaseTroublesTests
{
    [Theory]
    [InlineData("sfff", "ssss", LeaseTrouble.NotRenewed, "")]
    [InlineData("sttt", "ssss", LeaseTrouble.NotRenewed, "")]
    [InlineData("sstt", "ssss", null, "an election can explain two failures")]
    [InlineData("sttts", "sssss", null, "the latest keep-alive succeeded")]
    [InlineData("sttt", "sttt", null, "puts fail too")]
    [InlineData("sttt", "ssts", null, "one put timed out too")]
    [InlineData("sttt", "s", null, "no put was attempted in that period")]
    public void Keep_alives_that_fail_while_every_put_is_made(string keepAlives, string puts, object? trouble, string because) =>
        LeaseTroubles.Of(With(Slots(ProbeOperation.Put, puts)) with { Lease = new(Slots(ProbeOperation.Lease, keepAlives), null, null) })
            .Should().Be((LeaseTrouble?)trouble, because);

    [Theory]
    [InlineData(599, null, LeaseTrouble.EndedEarly)]
    [InlineData(600, null, null)]
    [InlineData(600, 0, LeaseTrouble.NeverEnds)]
    [InlineData(null, 0, LeaseTrouble.NeverEnds)]
    public void Leases_that_end_too_early_or_not_at_all(int? endedEarly, int? overdue, object? trouble) =>
        LeaseTroubles.Of(With(Slots(ProbeOperation.Put, "sss")) with
        {
            Lease = new(Slots(ProbeOperation.Lease, "sss"), Ago(endedEarly), Ago(overdue)),
        }).Should().Be((LeaseTrouble?)trouble);

    [Fact]
    public void Without_a_lease_nothing_is_wrong_with_it() => LeaseTroubles.Of(With(Slots(ProbeOperation.Put, "sss"))).Should().BeNull();

    /// <summary>The leader renews leases for all members, so the peer network is not the cause while the leader hangs.</summary>
    [Theory]
    [InlineData(false, "ssss", "not_renewed")]
    [InlineData(false, "stss", "leader_hangs")] // A slow backend causes intermittent timeouts.
    [InlineData(false, "ssst", "leader_hangs", null)] // No late call has shown yet where the delay is.
    [InlineData(true, "tttt", "leader_hangs")]
    public void While_the_leader_hangs_no_other_member_is_accused(bool hangs, string ownPuts, string cause, bool? isWaySlow = false)
    {
        var report = Reported.Cluster(
            [.. Enumerable.Range(1, 3).Select(i => Reported.Endpoint(i, Told.Status((ulong)i, 1)))],
            verdicts: hangs ? [(1, EndpointState.WriteStalled, StallSite.Backend)] : []);
        var leader = report.Endpoints[0].Probes with { Operations = [Slots(ProbeOperation.Put, ownPuts)], IsWaySlow = isWaySlow };
        report = report with { Endpoints = [report.Endpoints[0] with { Probes = leader }, .. report.Endpoints.Skip(1)] };
        var lost = Reported.Endpoint(2, null, 3, (ProbeOperation.Get, FailureReason.Timeout, "error")).Operation(ProbeOperation.Get)!.Last;
        var probes = report.Endpoints[1].Probes with
        {
            Operations = [Slots(ProbeOperation.Put, "ssss")],
            Lease = new(Slots(ProbeOperation.Lease, "sttt") with { Last = lost }, null, null),
        };

        EndpointFindings.Leases(probes, report).Should().ContainSingle().Which.Cause!.Name.Should().Be(cause);
    }

    private static TimeSpan? Ago(int? seconds) => seconds is { } some ? TimeSpan.FromSeconds(some) : null;
}
