using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Results;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Text;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;
using static EtcdProbeExporter.Tests.Diagnostics.TestEndpoints;

namespace EtcdProbeExporter.Tests.Diagnostics.Checks.Membership;

/// <summary>In most tests, m3 becomes a separate cluster, in which its member ID is 9.</summary>
public sealed class SplitMemberTests
{
    private const ulong OtherClusterId = 0xbad;

    private static readonly ClusterMember[] Advertised =
        [.. TestMembers.MemberList(3).Select(member => member with { PeerUrls = [$"http://{member.Name}:2380"] })];

    private static readonly ClusterMember[] Unadvertised =
        [.. Advertised.Select(member => member with { ClientUrls = [$"http://internal-{member.Name}:2379"] })];

    private static readonly ClusterMember AddedAgain = new(33, "", [], IsLearner: false) { PeerUrls = Advertised[2].PeerUrls };

    private readonly DiagnosisSequence _diagnoses = new();
    private ClusterEvaluator _evaluator = new(TimeSpan.FromSeconds(3));
    private IReadOnlyList<ClusterMember> _members = Advertised;
    private ulong _clusterId = TestMembers.ClusterId;
    private int _second = 10;

    private static EndpointSnapshot Separate =>
        TestClusters.CreateEndpoint(3, TestMembers.Status(9, 9, cluster: OtherClusterId)) with
        {
            Kind = EndpointKind.Member,
            LastMemberId = 9,
            Members = [Advertised[2] with { Id = 9 }],
        };

    private static EndpointSnapshot Stopped => Refusing(3) with { LastMemberId = 9 };

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public void Member_that_was_seen_at_the_address_or_advertises_it_is_named_as_a_split_brain(bool wasSeen, bool isAdvertised)
    {
        _members = isAdvertised ? Advertised : Unadvertised;
        if (wasSeen)
        {
            Diagnose(Member(1), Member(2), Member(3));
        }

        var diagnosis = Diagnose(Member(1), Member(2), Separate);

        FormatStep(diagnosis).Should().Be("split_off m3");
        diagnosis.MostUrgent!.Runbook.Should().Be("EtcdSplitBrain");
        new ClusterReport(diagnosis).Headline.Should().Mention("m3", "split brain").And.NotContainAny("writable", "succeed");
        diagnosis.Findings.Should().NotContain(finding => finding.Text.Contains("not probed"));
    }

    [Fact]
    public void Check_counts_the_separate_member_as_seen() =>
        StatusTextFormatter.Format(new ClusterReport(Diagnose(Member(1), Member(2), Separate)), useColor: false).Should()
            .StartWith("prod: ").And.Contain("covers 3 of 3 voting members");

    [Fact]
    public void Member_that_responds_first_in_the_first_round_is_not_taken_for_the_original_cluster()
    {
        _clusterId = OtherClusterId;
        Diagnose(Pending(1), Pending(2), Separate);
        _clusterId = TestMembers.ClusterId;

        var diagnosis = Diagnose(Member(1), Member(2), Separate);

        FormatStep(diagnosis).Should().Be("split_off m3");
        diagnosis.State.Changes.ClusterIdChange.Should().BeNull();
    }

    /// <summary>The main cluster lists the same name and peer URL, but its member never responded at this address.</summary>
    [Fact]
    public void Endpoint_that_responds_first_does_not_count_as_a_former_member_of_the_main_cluster()
    {
        _members = Unadvertised;
        _clusterId = OtherClusterId;
        Diagnose(Pending(1), Pending(2), Separate);
        _clusterId = TestMembers.ClusterId;

        Diagnose(Member(1), Member(2), Separate).FirstStep!.Cause.Name.Should().Be("foreign");
    }

    [Fact]
    public void Member_without_a_leader_that_responds_first_is_taken_for_the_original_cluster()
    {
        var original = Member(3, leader: 0);
        Diagnose(Pending(1), Pending(2), original);
        _clusterId = OtherClusterId;

        FormatStep(Diagnose(Member(1), Member(2), original)).Should().Be("original_cluster m3");
    }

    [Fact]
    public void Original_cluster_is_recognized_if_the_others_failed_their_first_status_request_and_then_return_empty()
    {
        var original = Member(3);
        Diagnose(Pending(1) with { IsFirstStatusComplete = true }, Pending(2) with { IsFirstStatusComplete = true }, original);
        _clusterId = OtherClusterId;

        FormatStep(Diagnose(Member(1), Member(2), original)).Should().Be("original_cluster m3");
    }

    [Fact]
    public void Original_cluster_is_recognized_while_a_discovered_member_awaits_its_first_probe()
    {
        var original = Member(3);
        Diagnose(Member(1), Member(2), original);
        Diagnose(Member(1), Member(2), original, Pending(4));
        _clusterId = OtherClusterId;

        FormatStep(Diagnose(Member(1), Member(2), original, Pending(4))).Should().Be("original_cluster m3");
    }

    [Fact]
    public void Reload_does_not_forget_which_cluster_is_the_original()
    {
        var original = Member(3);
        Diagnose(Member(1), Member(2), original);
        _clusterId = OtherClusterId;
        Diagnose(Member(1), Member(2), original);
        Reload();

        FormatStep(Diagnose(Member(1), Member(2), original)).Should().Be("original_cluster m3");
    }

    [Fact]
    public void Original_cluster_is_recognized_if_the_others_return_empty_in_the_first_round_after_a_reload()
    {
        var original = Member(3);
        Diagnose(Refusing(1), Refusing(2), original);
        Reload();
        Diagnose(Pending(1), Pending(2), original);
        _clusterId = OtherClusterId;

        FormatStep(Diagnose(Member(1), Member(2), original)).Should().Be("original_cluster m3");
    }

    [Fact]
    public void Address_that_never_belonged_to_a_member_is_still_to_be_corrected()
    {
        _members = Unadvertised;

        Diagnose(Member(1), Member(2), Separate).FirstStep!.Text.Should().StartWith("Correct the address");
    }

    [Fact]
    public void Address_of_a_member_that_responds_elsewhere_is_still_to_be_corrected()
    {
        Diagnose(Member(1), Member(2), Member(3));
        var moved = Member(3) with { Address = Running(4).Address };

        Diagnose(Member(1), Member(2), Separate, moved).FirstStep!.Text.Should().StartWith("Correct the address");
    }

    [Fact]
    public void Address_of_a_removed_member_is_still_to_be_corrected()
    {
        Diagnose(Member(1), Member(2), Member(3));
        _members = Advertised[..2];

        Diagnose(Member(1), Member(2), Separate).FirstStep!.Text.Should().StartWith("Correct the address");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Load_balancer_is_never_taken_for_the_member_that_it_last_reached(bool isAdvertisedByAll)
    {
        _members = isAdvertisedByAll ? [.. Advertised.Select(member => member with { ClientUrls = ["http://m3:2379"] })] : Unadvertised;
        var kind = isAdvertisedByAll ? EndpointKind.Member : EndpointKind.Gateway;
        Diagnose(Member(1), Member(2), Member(3) with { Kind = kind });

        Diagnose(Member(1), Member(2), Separate with { Kind = kind }).FirstStep!.Cause.Name.Should().Be("foreign");
    }

    [Theory]
    [InlineData(FailureReason.Connect)]
    [InlineData(FailureReason.Timeout)]
    internal void No_step_starts_the_member_once_it_stops_responding(FailureReason reason)
    {
        Diagnose(Member(1), Member(2), Separate);
        var silent = reason == FailureReason.Connect ? Stopped : Failing(3, reason, null) with { LastMemberId = 9 };

        var diagnosis = Diagnose(Member(1), Member(2), silent);

        FormatStep(diagnosis).Should().Be("down_after_split m3");
        diagnosis.Findings.Select(diagnosis.GetStepText).Where(text => text != "").Should().AllBe(diagnosis.FirstStep!.Text);
        diagnosis.FirstStep.Text.Should().StartWith("Keep the data of member m3");
    }

    [Fact]
    public void No_step_starts_the_stopped_member_of_the_original_cluster()
    {
        _members = Unadvertised;
        Diagnose(Member(1), Member(2), Member(3));
        var original = Member(3);
        _clusterId = OtherClusterId;
        _members = Unadvertised[..2];

        Diagnose(Member(1), Member(2), original).FirstStep!.Cause.Name.Should().Be("original_cluster");
        FormatStep(Diagnose(Member(1), Member(2), Refusing(3))).Should().Be("down_after_split m3");
    }

    [Fact]
    public void Second_member_that_goes_down_is_started_and_the_stopped_one_is_not()
    {
        Diagnose(Member(1), Member(2), Separate);
        Diagnose(Member(1), Member(2), Refusing(3));

        var diagnosis = Diagnose(Member(1, leader: 0), Refusing(2), Refusing(3));

        diagnosis.FirstStep!.Text.Should().Mention("member m2", "Start a member");
        diagnosis.Findings.Should().Contain(finding => finding.Evidence.EndsWith("It needs m2 (down)"));
    }

    [Fact]
    public void Second_member_that_fails_without_a_known_cause_comes_first_too()
    {
        Diagnose(Member(1), Member(2), Separate);
        Diagnose(Member(1), Member(2), Stopped);

        FormatStep(Diagnose(Member(1, leader: 0), Failing(2, FailureReason.Timeout, null), Stopped)).Should().Be("silent m2");
    }

    /// <summary>The leader has just stopped, but its endpoint has not been probed since. The cluster still counts as writable.</summary>
    [Fact]
    public void Write_from_before_a_second_member_stopped_does_not_delay_the_report_of_the_outage()
    {
        Diagnose(Member(1, leader: 2), Member(2, leader: 2), Separate);

        var diagnosis = Diagnose(Member(1, leader: 0), Member(2, leader: 2), Separate);

        diagnosis.State.View.HasEffectiveLeader.Should().BeTrue();
        diagnosis.Findings.Single(finding => finding.Endpoint == "m1:2379").Cause!.StopsWrites.Should().BeTrue();
    }

    /// <summary>A restore with a new token changes every ID. The list has the name of a member that has yet to start.</summary>
    [Fact]
    public void Member_that_is_still_down_after_a_restore_of_all_members_is_not_said_to_have_split_off()
    {
        Diagnose(Member(1), Member(2), Member(3));
        _clusterId = OtherClusterId;
        _members = [.. Advertised[..2], AddedAgain with { Name = "m3" }];

        var diagnosis = Diagnose(Member(1), Member(2), Refusing(3));

        (diagnosis.FirstStep!.Cause.Name, diagnosis.FirstStep.Endpoint).Should().Be(("down", "m3:2379"));
        diagnosis.State.View.FailureTolerance.Should().Be(0);
    }

    /// <summary>The replacement was started with settings that made it bootstrap its own cluster.</summary>
    [Fact]
    public void Member_that_was_added_before_it_split_off_is_not_started()
    {
        Diagnose(Member(1), Member(2), Member(3));
        _members = [.. Advertised[..2], AddedAgain];
        FormatStep(Diagnose(Member(1), Member(2), Separate)).Should().Be("split_off m3");

        var diagnosis = Diagnose(Member(1), Member(2), Stopped);

        FormatStep(diagnosis).Should().Be("down_after_split m3");
        diagnosis.FirstStep!.Text.Should().StartWith("Keep the data of member m3");
    }

    [Fact]
    public void Member_that_has_responded_with_the_right_ID_is_started_as_usual()
    {
        Diagnose(Member(1), Member(2), Separate);
        Diagnose(Member(1), Member(2), Member(3));

        FormatStep(Diagnose(Member(1), Member(2), Refusing(3))).Should().Be("down m3");
    }

    [Fact]
    public void Stopped_member_is_started_if_the_others_have_joined_its_cluster()
    {
        Diagnose(Member(1), Member(2), Separate);
        _clusterId = OtherClusterId;

        FormatStep(Diagnose(Member(1), Member(2), Refusing(3))).Should().Be("down m3");
    }

    [Fact]
    public void Reload_does_not_forget_the_stopped_member()
    {
        Diagnose(Member(1), Member(2), Separate);
        Reload();

        FormatStep(Diagnose(Member(1), Member(2), Refusing(3, hasWorked: false))).Should().Be("down_after_split m3");
    }

    [Theory]
    [InlineData(true, "restored on purpose")]
    [InlineData(false, "reassigned")]
    public void Step_asks_about_a_restore_only_if_the_others_are_gone_and_not_during_an_election(bool areGone, string question)
    {
        Diagnose(Member(1), Member(2), Member(3));
        EndpointSnapshot[] others = areGone ? [Refusing(1), Refusing(2)] : [Member(1, leader: 0), Member(2, leader: 0)];

        Diagnose([.. others, Separate]).FirstStep!.Text.Split(". ")[0].Should().Contain(question);
    }

    [Fact]
    public void Put_that_was_refused_before_the_cluster_ID_changed_does_not_make_the_member_foreign()
    {
        var refusal = (ProbeOperation.Put, FailureReason.ClusterMismatch, "no");
        var refused = TestClusters.CreateEndpoint(3, TestMembers.Status(3, 1), 3, refusal);

        Diagnose(Member(1), Member(2), refused).State.Endpoints[2].State.Should().Be(EndpointState.Healthy);
    }

    private static string FormatStep(Diagnosis diagnosis) => $"{diagnosis.FirstStep?.Cause.Name} {diagnosis.FirstStep?.Member}";

    private static EndpointSnapshot Pending(int number) => TestClusters.CreateEndpoint(number, null) with
    {
        Operations = [new OperationSnapshot(ProbeOperation.Get, null, null, TimeSpan.Zero)],
    };

    private EndpointSnapshot Member(int number, ulong leader = 1) =>
        TestClusters.CreateEndpoint(number, TestMembers.Status((ulong)number, leader, cluster: _clusterId)) with
        {
            Kind = EndpointKind.Member,
            Members = _members,
        };

    private void Reload()
    {
        _evaluator = new ClusterEvaluator(TimeSpan.FromSeconds(3), history: _evaluator.History);
        _evaluator.TakeOver();
    }

    private Diagnosis Diagnose(params EndpointSnapshot[] endpoints)
    {
        var now = At(++_second);
        var isWritable = endpoints.Any(endpoint => endpoint.Status is { HasLeader: true } status && status.ClusterId == _clusterId);
        var probes = TestClusters.CreateSnapshot(endpoints, isWritable, isWritable ? null : FailureReason.Timeout);
        return _diagnoses.Next(_evaluator.Evaluate(probes with { ClusterId = _clusterId, TakenAt = now }, now));
    }
}
