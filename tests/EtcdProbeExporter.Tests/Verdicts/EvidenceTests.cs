using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Tests.Verdicts;

public sealed class EvidenceTests
{
    [Fact]
    public void A_member_of_the_smaller_cluster_is_foreign_and_the_others_are_not()
    {
        var report = Reported.Cluster(
            [
                Reported.Endpoint(1, Told.Status(1, 1)), Reported.Endpoint(2, Told.Status(2, 1)),
                Reported.Endpoint(9, Told.Status(9, 9, cluster: 0xbad)),
            ]);

        report.Endpoints.Select(e => e.State).Should().Equal(EndpointState.Healthy, EndpointState.Healthy, EndpointState.Foreign);
    }

    [Fact]
    public void Headers_stand_in_for_a_status_that_is_withheld_and_not_for_one_that_failed()
    {
        Headers(FailureReason.PermissionDenied).Should().Be(new ResponseFacts(Told.ClusterId, 1, 12, 7));
        Headers(FailureReason.Timeout).Should().BeNull("an old header must not hide that the member stopped responding");
    }

    /// <summary>The exporter starts while a disk hangs, so every operation except the put has completed.</summary>
    [Fact]
    public void Nothing_is_called_healthy_before_every_operation_has_ended_once()
    {
        var endpoint = Reported.Endpoint(1, Told.Status(1, 1));
        var put = new OperationSnapshot(ProbeOperation.Put, null, null, TimeSpan.FromSeconds(1));
        endpoint = endpoint with { Operations = [put, .. endpoint.Operations.Where(o => o.Operation != ProbeOperation.Put)] };

        Reported.Cluster([endpoint]).Endpoints.Single().State.Should().Be(EndpointState.Unknown);
    }

    [Fact]
    public void A_probe_that_has_not_ended_is_no_evidence()
    {
        var endpoint = Reported.Endpoint(1, null) with
        {
            Operations = [new OperationSnapshot(ProbeOperation.Put, null, null, TimeSpan.FromSeconds(3))],
        };

        EndpointEvidence.Of(endpoint, null).Put.Should().BeNull();
        Reported.Cluster([endpoint]).Endpoints.Single().State.Should().Be(EndpointState.Unknown);
    }

    [Theory]
    [InlineData(0xa1, null, 0xa1, false)]
    [InlineData(0xa1, null, 0xb2, true)]
    [InlineData(0xa1, null, null, false)]
    [InlineData(null, 0xa1, 0xb2, true)]
    [InlineData(null, 0xa1, 0xa1, false)]
    [InlineData(null, null, 0xb2, false)]
    [InlineData(0xa1, 0xb2, 0xa1, false)]
    public void Foreign_is_who_shows_another_id_in_status_or_else_in_a_header(int? status, int? header, int? main, bool foreign)
    {
        var endpoint = Reported.Endpoint(
            1,
            status is { } id ? Told.Status(1, 1, cluster: (ulong)id) : null,
            3,
            (ProbeOperation.Status, FailureReason.PermissionDenied, "no"));
        endpoint = endpoint with
        {
            Operations =
            [
                .. endpoint.Operations.Select(o => o.Operation == ProbeOperation.Get && header is { } h
                    ? o with { Last = o.Last!.Value with { Answer = new ResponseFacts((ulong)h, 1, 12, 7) } }
                    : o),
            ],
        };

        EndpointEvidence.Of(endpoint, (ulong?)main).IsForeign.Should().Be(foreign);
    }

    [Fact]
    public void The_id_that_was_settled_on_counts_more_than_what_most_show_now()
    {
        var report = Reported.Cluster(
            [
                Reported.Endpoint(1, Told.Status(1, 1)), Reported.Endpoint(8, Told.Status(8, 9, cluster: 0xbad)),
                Reported.Endpoint(9, Told.Status(9, 9, cluster: 0xbad)),
            ]);

        Judged(report.Probes with { ClusterId = Told.ClusterId }).Select(o => o.State)
            .Should().Equal(EndpointState.Healthy, EndpointState.Foreign, EndpointState.Foreign);
        Judged(report.Probes).Select(o => o.State).Should().Equal(EndpointState.Foreign, EndpointState.Healthy, EndpointState.Healthy);
    }

    [Fact]
    public void A_late_silence_does_not_undo_a_newer_answer()
    {
        var now = TimeSpan.FromSeconds(20);
        var answered = MemberListSight.None.After([], isSilent: false, TimeSpan.FromSeconds(11), TimeSpan.FromSeconds(12));

        answered.After(null, isSilent: true, TimeSpan.FromSeconds(10), now).Should().Be(answered);
        answered.After(null, isSilent: true, TimeSpan.FromSeconds(13), now).Should()
            .Be(new MemberListSight(null, TimeSpan.FromSeconds(12), TimeSpan.FromSeconds(13)));
    }

    [Theory]
    [InlineData(null, 1ul)]
    [InlineData(EndpointKind.Member, 1ul)]
    [InlineData(EndpointKind.Gateway, null)] // A gateway may route the next request to any member.
    internal void Only_where_one_member_answers_the_last_one_is_the_one(EndpointKind? kind, ulong? member) =>
        new EndpointVerdict(Reported.Endpoint(1, null) with { Kind = kind }, EndpointState.Unknown).LastMemberId.Should().Be(member);

    private static IReadOnlyList<EndpointVerdict> Judged(ClusterSnapshot probes) =>
        new JudgedEndpoints().Judge(probes, TimeSpan.FromSeconds(20));

    private static ResponseFacts? Headers(FailureReason statusFailure)
    {
        var endpoint = Reported.Endpoint(1, null, 3, (ProbeOperation.Status, statusFailure, "error"));
        return (endpoint with
        {
            Operations =
            [
                .. endpoint.Operations.Select(o => o.Operation == ProbeOperation.Get
                    ? o with { Last = o.Last!.Value with { Answer = new ResponseFacts(Told.ClusterId, 1, 12, 7) } }
                    : o),
            ],
        }).Headers;
    }
}
