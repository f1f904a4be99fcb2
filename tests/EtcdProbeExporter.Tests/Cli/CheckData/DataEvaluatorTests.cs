using EtcdProbeExporter.Cli.CheckData;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Runbooks;

namespace EtcdProbeExporter.Tests.Cli.CheckData;

/// <summary>Tests the verdicts that depend on timing or on several faults, which the integration tests cannot stage reliably.</summary>
public sealed class DataEvaluatorTests
{
    private static readonly EtcdId Cluster = new(0xc);
    private static readonly ClusterMember[] AllServed = [Served(1), Served(2), Served(3)];
    private static readonly ClusterMember[] NoneServed = [Unserved(1), Unserved(2), Unserved(3)];
    private static readonly ClusterMember[] JustAdded = [Unserved(1) with { Name = "" }, Served(2), Served(3)];
    private static readonly LinearizableRead Agrees = new("m2", 10, PutComparison.Same, null);

    private static readonly MemberData Data = new()
    {
        Wal = new WalHeader(Cluster, new EtcdId(1), HasNeverJoined: false),
        Members = AllServed,
        Revision = 10,
        NewestPut = new StoredPut(10, [1], [2]),
    };

    private static readonly MemberData Restored = new() { Wal = Data.Wal with { HasNeverJoined = true }, Members = NoneServed };

    [Fact]
    public void Member_that_is_still_joining_counts_only_without_a_quorum()
    {
        RunningMember[] members = [Running(2, AllServed), Running(3, NoneServed)];

        Evaluate(Data, members, Agrees).Reason.Should().Be(VerdictReason.Passed);
        Evaluate(Data, members).Reason.Should().Be(VerdictReason.Served);
    }

    [Fact]
    public void Lists_disagree_only_between_members_that_have_served_and_have_a_quorum()
    {
        var upgraded = Running(3, [Unserved(1), Unserved(2), Served(3)]);
        LinearizableRead[] reads = [Agrees, Agrees with { Address = "m3" }];
        var evidence = new ClusterEvidence { Members = [Running(2, AllServed), upgraded], Reads = reads };
        ClusterMember[] emptied = [Unserved(1), Served(2), Served(3)];

        evidence.ListsDisagree.Should().BeTrue();
        (evidence with { Reads = [Agrees, new("m3", null, PutComparison.NotMade, "timed out")] }).ListsDisagree.Should().BeFalse();
        (evidence with { Members = [Running(2, AllServed), Running(3, NoneServed)] }).ListsDisagree.Should().BeFalse();
        (evidence with { Members = [Running(2, emptied), Running(3, emptied)] }).ListsDisagree.Should().BeFalse();
    }

    [Fact]
    public void Data_that_has_never_joined_is_refused_for_a_row_with_a_name_if_the_lists_lack_client_URLs()
    {
        var evidence = new ClusterEvidence { Members = [Running(2, [Unserved(1), Served(2)])], MayLackClientUrls = true };

        DataEvaluator.Evaluate(Restored, evidence, peerUrl: null).Reason.Should().Be(VerdictReason.Empty);
    }

    [Fact]
    public void Rejected_login_is_an_error_unless_another_read_succeeds()
    {
        RunningMember[] members = [Running(2, AllServed)];
        var failed = new LinearizableRead("m3", null, PutComparison.NotMade, "failed");
        var rejected = failed with { IsLoginRejected = true };

        Evaluate(Data, members, rejected, failed).Should().BeEquivalentTo(new { Reason = VerdictReason.Login, IsSafeToReplace = false });
        Evaluate(Data, members, rejected, Agrees).Reason.Should().Be(VerdictReason.Passed);
        Evaluate(Data, members, failed).NotTested.Select(test => test.Test).Should().Equal(VerdictReason.Revision, VerdictReason.LastPut);
    }

    [Fact]
    public void Removal_that_the_cluster_lacks_refuses_only_with_a_quorum_and_if_no_member_has_applied_it()
    {
        var data = Data with { Members = [Served(1), Served(2)], RemovedIds = [3] };
        RunningMember[] unaware = [Running(2, AllServed)];

        Evaluate(data, unaware, Agrees).Should().BeEquivalentTo(new { Reason = VerdictReason.RemovedMember, IsSafeToReplace = false });
        Evaluate(data, unaware, new LinearizableRead("m2", null, PutComparison.NotMade, "") { IsDenied = true })
            .Reason.Should().Be(VerdictReason.RemovedMember);
        Evaluate(data, [Running(3, AllServed), Running(2, [Served(1), Served(2)])], Agrees).Reason.Should().Be(VerdictReason.Passed);
        Evaluate(data, unaware).NotTested.Should().Contain(test => test.Test == VerdictReason.RemovedMember);
    }

    /// <summary>A restore of etcd 3.4 keeps the record of removed members, and the same token gives a member its old ID.</summary>
    [Fact]
    public void Removal_from_before_a_restore_does_not_refuse()
    {
        RunningMember[] members = [Running(2, [Unserved(1), Served(2), Served(3)])];

        Evaluate(Data with { RemovedIds = [3] }, [Running(2, AllServed)], Agrees).Reason.Should().Be(VerdictReason.Passed);
        Evaluate(Restored with { Members = [], RemovedIds = [3] }, members, Agrees).Reason.Should().Be(VerdictReason.Passed);
    }

    [Fact]
    public void Learners_do_not_count_as_other_members_unless_they_have_been_promoted()
    {
        var learner = Served(4) with { IsLearner = true };
        var data = Data with { Members = [Served(1), learner] };

        Evaluate(data, [Running(2, [.. AllServed, learner])]).Reason.Should().Be(VerdictReason.SingleMember);
        Evaluate(data, [Running(4, [Served(1), learner])]).Reason.Should().Be(VerdictReason.Passed);
        Evaluate(data with { Members = [Served(1)] }, [Running(4, [Served(1), learner])]).Reason.Should().Be(VerdictReason.Passed);
        Evaluate(data, [Running(4, [Served(1), Served(4), Served(5)])], Agrees).Reason.Should().Be(VerdictReason.Passed);
    }

    [Theory]
    [InlineData(11, 10, true)]
    [InlineData(10, 10, false)]
    [InlineData(10, 18, false)]
    [InlineData(10, 19, true)]
    [InlineData(1, 9, false)]
    [InlineData(1, 10, true)]
    public void Data_that_has_never_joined_must_be_within_the_raft_index_of_the_cluster(long revision, long clusterRevision, bool isRefused)
    {
        var data = Restored with { Revision = revision };
        RunningMember[] members = [Running(2, [Unserved(1), Served(2), Served(3)])];
        var read = Agrees with { Revision = clusterRevision, RaftIndex = 8 };

        Evaluate(data, members, read).Reason.Should().Be(isRefused ? VerdictReason.Restore : VerdictReason.Passed);
        Evaluate(data with { Wal = Data.Wal }, members, read).Reason.Should().Be(VerdictReason.Passed);
        Evaluate(data, members, read with { RaftIndex = null }).NotTested.Should().Contain(test => test.Test == VerdictReason.Restore);
    }

    [Fact]
    public void List_from_an_untrusted_peer_port_can_refuse_and_proves_nothing()
    {
        var untrusted = Running(2, AllServed) with { IsVerified = false };
        var damaged = new MemberData { Wal = Data.Wal, Damage = "torn" };

        Evaluate(Data, [untrusted]).Reason.Should().Be(VerdictReason.Passed);
        Evaluate(Data, [untrusted with { Members = NoneServed }]).Reason.Should().Be(VerdictReason.Served);
        Evaluate(damaged, [untrusted]).IsSafeToReplace.Should().BeFalse();
        Evaluate(new MemberData(), [untrusted with { Members = JustAdded }]).Reason.Should().Be(VerdictReason.Empty);
    }

    [Fact]
    public void First_line_says_if_tests_were_not_made()
    {
        RunningMember[] members = [Running(2, AllServed)];

        new DataReport(Evaluate(Data, members, Agrees), Data).FormatVerdict().Should().StartWith("OK to start: ");
        new DataReport(Evaluate(Data, members), Data).FormatVerdict().Should().StartWith("OK to start, but some tests were not made: ");
    }

    [Fact]
    public void Quorum_of_one_side_does_not_outvote_the_other()
    {
        var agreeing = Running(2, AllServed);

        Evaluate(Data, [agreeing, Running(3, [Served(3)])], Agrees).Reason.Should().Be(VerdictReason.MemberId);
        Evaluate(Data, [agreeing, Running(3, NoneServed) with { ClusterId = new(0xd) }], Agrees)
            .Reason.Should().Be(VerdictReason.ClusterId);
        Evaluate(Data, [agreeing], Agrees, Agrees with { Put = PutComparison.Different }).Reason.Should().Be(VerdictReason.LastPut);
    }

    [Fact]
    public void Member_that_first_served_after_this_one_stopped_is_no_sign_of_lost_data()
    {
        RunningMember[] survivor = [Running(3, AllServed)];
        var initial = Data with { Members = [Served(1), Served(2), Unserved(3)] };
        var added = Data with { Members = [Served(1), Served(2), Unserved(3) with { Name = "" }] };

        Evaluate(initial, survivor).Reason.Should().Be(VerdictReason.Served);
        Evaluate(initial, survivor, Agrees).Reason.Should().Be(VerdictReason.Passed);
        Evaluate(initial with { MayLackClientUrls = true }, survivor).Reason.Should().Be(VerdictReason.Passed);
        Evaluate(added, survivor).Reason.Should().Be(VerdictReason.Passed);
    }

    [Fact]
    public void Data_with_writes_has_served_if_its_client_URLs_may_have_been_missed()
    {
        RunningMember[] emptied = [Running(2, [Unserved(1), Served(2), Served(3)])];
        var data = Data with { Members = NoneServed };

        Evaluate(data, emptied, Agrees).Reason.Should().Be(VerdictReason.Passed);
        Evaluate(data with { MayLackClientUrls = true }, emptied, Agrees).Reason.Should().Be(VerdictReason.Served);
    }

    [Theory]
    [InlineData("m1", false)]
    [InlineData("m3", true)]
    [InlineData("new-address", false)]
    public void Data_is_refused_at_the_peer_URL_of_another_member(string host, bool isRefused)
    {
        var peerUrl = new EndpointAddress("http", host, 2380);
        var running = new ClusterEvidence { Members = [Running(2, AllServed)], Reads = [Agrees] };

        // A restore of etcd 3.4 leaves the previous cluster's rows in the database.
        var restored = Data with { Members = [Served(1) with { Id = 9 }, .. AllServed] };

        DataEvaluator.Evaluate(Data, running, peerUrl).IsRefusal.Should().Be(isRefused);
        DataEvaluator.Evaluate(restored, new ClusterEvidence(), peerUrl).IsRefusal.Should().Be(isRefused);
    }

    [Fact]
    public void Future_revision_refuses_even_if_the_revision_cannot_be_read() =>
        Evaluate(Data, [Running(2, AllServed)], new LinearizableRead("m2", null, PutComparison.FutureRevision, ""))
            .Reason.Should().Be(VerdictReason.Revision);

    [Fact]
    public void Data_is_safe_to_replace_only_if_its_revision_was_compared()
    {
        RunningMember[] members = [Running(2, AllServed)];

        Evaluate(Data, members, Agrees with { Put = PutComparison.Compacted }).IsSafeToReplace.Should().BeTrue();
        Evaluate(Data, members, new LinearizableRead("m2", null, PutComparison.NotMade, "denied")).IsSafeToReplace.Should().BeFalse();
    }

    [Fact]
    public void Damaged_data_is_safe_to_replace_only_if_its_row_has_served()
    {
        var damaged = new MemberData { Wal = Data.Wal, Damage = "torn" };

        Evaluate(damaged, [Running(2, AllServed)]).IsSafeToReplace.Should().BeTrue();
        Evaluate(damaged, [Running(2, [Unserved(1), Served(2)])]).IsSafeToReplace.Should().BeFalse();
        Evaluate(damaged with { Wal = null }, [Running(2, AllServed)]).IsSafeToReplace.Should().BeFalse();
        Evaluate(damaged, []).Should().BeEquivalentTo(new { Reason = VerdictReason.Damaged, IsSafeToReplace = false });
        Evaluate(damaged, [Running(2, [Served(2), Served(3)])]).Reason.Should().Be(VerdictReason.MemberId);
    }

    [Fact]
    public void Empty_directory_passes_only_for_a_row_without_a_name_to_which_no_member_objects()
    {
        var empty = new MemberData();
        var host = Running(2, JustAdded);

        Evaluate(empty, [host]).Reason.Should().Be(VerdictReason.NewMember);
        Evaluate(empty, [Running(2, NoneServed)]).Explanation.Should().Contain("A new cluster is started without etcd_start");
        Evaluate(empty, []).Explanation.Should().Contain("A new cluster is started without etcd_start");
        Evaluate(empty, [host, Running(3, AllServed)]).Reason.Should().Be(VerdictReason.Empty);
        Evaluate(empty, [host, Running(3, [Served(3)]) with { ClusterId = new(0xd) }]).Reason.Should().Be(VerdictReason.Empty);
        DataEvaluator.Evaluate(empty, new ClusterEvidence { Members = [host] }, peerUrl: null)
            .Explanation.Should().Contain("--peer-url");
    }

    [Theory]
    [InlineData(true, true, false)]
    [InlineData(true, false, true)]
    [InlineData(false, true, true)]
    public void Sole_voter_may_not_start_among_other_endpoints_unless_its_learners_may_have_been_promoted(
        bool isOlderRelease, bool hasLearner, bool isRefused)
    {
        ClusterMember[] rows = hasLearner ? [Served(1), Served(4) with { IsLearner = true }] : [Served(1)];
        var data = Data with { Members = rows, HasServedOnlyInV2Store = isOlderRelease };

        var verdict = DataEvaluator.Evaluate(data, new ClusterEvidence { EndpointsNameOthers = true }, peerUrl: null);

        verdict.Reason.Should().Be(isRefused ? VerdictReason.SingleMember : VerdictReason.NoResponse);
    }

    [Fact]
    public void Rejection_is_an_error_unless_a_trusted_member_responds_or_a_login_or_read_times_out()
    {
        var rejected = new FailedRequest("m2", FailureKind.Rejected, "");
        var evidence = new ClusterEvidence { Failures = [rejected, rejected with { Kind = FailureKind.NoResponse }] };

        evidence.IsRejected.Should().BeTrue();
        (evidence with { Members = [Running(2, AllServed)] }).IsRejected.Should().BeFalse();
        (evidence with { Members = [Running(2, AllServed) with { IsVerified = false }] }).IsRejected.Should().BeTrue();
        (evidence with { Reads = [new("m2", null, PutComparison.NotMade, "") { HasTimedOut = true }] }).IsRejected.Should().BeFalse();
        (evidence with { Failures = [rejected, rejected with { Kind = FailureKind.LoginTimedOut }] }).IsRejected.Should().BeFalse();
    }

    [Fact]
    public void Every_refusal_names_a_section_that_exists() =>
        typeof(RefusalSections).GetFields().Select(field => (RunbookSection)field.GetValue(null)!)
            .Should().NotBeEmpty().And.OnlyContain(section => section.FindHeading() != null);

    private static DataVerdict Evaluate(MemberData data, RunningMember[] members, params LinearizableRead[] reads) =>
        DataEvaluator.Evaluate(data, new ClusterEvidence { Members = members, Reads = reads }, new EndpointAddress("http", "m1", 2380));

    private static RunningMember Running(ulong id, ClusterMember[] members) => new($"m{id}", Cluster, new EtcdId(id), members);

    private static ClusterMember Served(ulong id) => Unserved(id) with { ClientUrls = [$"http://m{id}:2379"] };

    private static ClusterMember Unserved(ulong id) => new(id, $"m{id}", [], IsLearner: false) { PeerUrls = [$"http://m{id}:2380"] };
}
