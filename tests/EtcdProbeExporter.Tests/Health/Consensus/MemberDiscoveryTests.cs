using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Tests.Health.Consensus;

public sealed class MemberDiscoveryTests
{
    private readonly List<EndpointSnapshot> _probed = [Probed("http://m1:2379", EndpointSource.Configured)];

    [Fact]
    public void Members_without_an_endpoint_are_added()
    {
        Update(CreateDiscovery(), TestMembers.MemberList(3)).Added.Select(a => a.ToString()).Should()
            .Equal("http://m2:2379", "http://m3:2379");
    }

    [Fact]
    public void Member_that_responds_at_another_address_is_not_added()
    {
        _probed.Add(Probed("http://balancer:2379", EndpointSource.Configured, member: 2));

        Update(CreateDiscovery(), TestMembers.MemberList(3)).Added.Select(a => a.Label).Should().Equal("m3:2379");
    }

    [Fact]
    public void Unstarted_member_is_not_added()
    {
        Update(CreateDiscovery(), [.. TestMembers.MemberList(1), new ClusterMember(9, "", [], false)]).Added.Should().BeEmpty();
    }

    [Fact]
    public void Discovered_endpoint_is_removed_after_five_absences_but_a_configured_endpoint_is_kept()
    {
        _probed.Add(Probed("http://m2:2379", EndpointSource.Discovered));
        var discovery = CreateDiscovery();
        IReadOnlyList<ClusterMember> others = [new(7, "m7", ["http://m7:2379"], false)];

        for (var evaluation = 1; evaluation < MemberDiscovery.RemovalThreshold; evaluation++)
        {
            Update(discovery, others).Removed.Should().BeEmpty();
        }

        Update(discovery, others).Removed.Select(a => a.Label).Should().Equal("m2:2379");
    }

    [Fact]
    public void Reappearing_in_the_member_list_resets_the_absence_count()
    {
        _probed.Add(Probed("http://m2:2379", EndpointSource.Discovered));
        var discovery = CreateDiscovery();
        for (var evaluation = 0; evaluation < 20; evaluation++)
        {
            Update(discovery, evaluation % 4 == 3 ? TestMembers.MemberList(2) : TestMembers.MemberList(1)).Removed.Should().BeEmpty();
        }
    }

    [Fact]
    public void Plaintext_addresses_are_ignored_for_a_tls_cluster()
    {
        var discovery = CreateDiscovery("https://m1:2379");

        Update(
            discovery,
            [
                new ClusterMember(2, "m2", ["http://m2:2379", "https://m2:2380"], false),
                new ClusterMember(3, "m3", ["http://m3:2379"], false),
            ])
            .Added.Select(a => a.ToString()).Should().Equal("https://m2:2380");
    }

    [Theory]
    [InlineData("http://localhost:2379")]
    [InlineData("http://127.0.0.1:2379")]
    [InlineData("http://0.0.0.0:2379")]
    [InlineData("http://[::]:2379")]
    public void Loopback_address_is_added_only_if_a_configured_endpoint_is_local(string advertised)
    {
        IReadOnlyList<ClusterMember> list = [.. TestMembers.MemberList(1), new ClusterMember(2, "m2", [advertised], false)];

        Update(CreateDiscovery(), list).Added.Should().BeEmpty();

        _probed[0] = Probed("http://127.0.0.1:1", EndpointSource.Configured, member: 1);
        Update(CreateDiscovery("http://127.0.0.1:1"), list).Added.Should().ContainSingle();
    }

    [Fact]
    public void Member_that_is_down_at_startup_and_configured_under_another_address_is_probed_once()
    {
        _probed.Add(Probed("http://10.0.0.2:2379", EndpointSource.Configured));

        Update(CreateDiscovery(), TestMembers.MemberList(2)).Added.Should().BeEmpty("the unidentified endpoint may point to m2");
        Update(CreateDiscovery(), TestMembers.MemberList(3)).Added.Should()
            .HaveCount(2, "the unidentified endpoint cannot be both members");
        _probed.Add(Probed("http://m2:2379", EndpointSource.Discovered, member: 2));
        _probed.Add(Probed("http://m3:2379", EndpointSource.Discovered, member: 3));
        _probed[1] = Probed("http://10.0.0.2:2379", EndpointSource.Configured, member: 2);

        var changes = Update(CreateDiscovery(), TestMembers.MemberList(3));
        (changes.Removed, changes.Duplicates).Should()
            .BeEquivalentTo((new[] { Address("http://m2:2379") }, new[] { Address("http://m2:2379") }));
    }

    [Fact]
    public void One_tls_endpoint_restricts_discovery_to_tls_addresses()
    {
        var discovery = new MemberDiscovery(
            new ClusterConfiguration { Name = "a", Endpoints = [Address("http://m1:2379"), Address("https://m1:2380")] });

        Update(discovery, [.. TestMembers.MemberList(2), new ClusterMember(3, "m3", ["https://m3:2379"], false)])
            .Added.Select(a => a.ToString())
            .Should().Equal("https://m3:2379");
    }

    [Fact]
    public void Nothing_changes_without_a_member_list()
    {
        CreateDiscovery().Update(ClusterView.Create([TestMembers.Endpoint("m1:2379", null)]), _probed).Should()
            .BeEquivalentTo(new DiscoveryChanges([], [], 0));
    }

    [Fact]
    public void Members_beyond_the_discovery_limit_are_counted_as_skipped()
    {
        var discovery = CreateDiscovery();
        var list = TestMembers.MemberList(2000);

        var first = Update(discovery, list);
        (first.Added.Count, first.SkippedCount).Should()
            .Be((MemberDiscovery.MaxDiscoveredEndpoints, 2000 - 1 - MemberDiscovery.MaxDiscoveredEndpoints));

        _probed.AddRange(first.Added.Select(a => Probed(a.ToString(), EndpointSource.Discovered)));
        var second = Update(discovery, list);
        (second.Added.Count, second.Removed.Count, second.SkippedCount, discovery.SkippedCount).Should()
            .Be((0, 0, first.SkippedCount, first.SkippedCount));

        Update(discovery, TestMembers.MemberList(1 + MemberDiscovery.MaxDiscoveredEndpoints));
        discovery.SkippedCount.Should().Be(0, "the shorter list fits within the limit");
    }

    [Fact]
    public void Member_is_added_once_under_its_first_usable_address()
    {
        Update(
            CreateDiscovery(),
            [
                .. TestMembers.MemberList(1), new ClusterMember(2, "m2", ["unix://m2", "http://m2:1", "http://m2:2"], false),
            ])
            .Added.Select(a => a.ToString()).Should().Equal("http://m2:1");
    }

    [Fact]
    public void Tls_addresses_are_ignored_for_a_plaintext_cluster()
    {
        Update(CreateDiscovery(), [.. TestMembers.MemberList(1), new ClusterMember(2, "m2", ["https://m2:2379"], false)]).Added.Should()
            .BeEmpty();
    }

    [Fact]
    public void Member_probed_at_its_second_address_causes_no_changes()
    {
        _probed.Add(Probed("http://m2:2", EndpointSource.Discovered));
        var discovery = CreateDiscovery();

        for (var evaluation = 0; evaluation < 2 * MemberDiscovery.RemovalThreshold; evaluation++)
        {
            Update(discovery, [.. TestMembers.MemberList(1), new ClusterMember(2, "m2", ["http://m2:1", "http://m2:2"], false)]).Should()
                .BeEquivalentTo(new DiscoveryChanges([], [], 0));
        }
    }

    [Fact]
    public void Address_that_is_already_probed_is_not_added_for_another_member()
    {
        _probed.Add(Probed("http://m2:2", EndpointSource.Configured, member: 7));

        Update(CreateDiscovery(), [.. TestMembers.MemberList(1), new ClusterMember(2, "m2", ["http://m2:1", "http://m2:2"], false)])
            .Added.Should().BeEmpty();
    }

    [Fact]
    public void Absence_count_restarts_after_an_endpoint_is_removed()
    {
        _probed.Add(Probed("http://m2:2379", EndpointSource.Discovered));
        var discovery = CreateDiscovery();
        int CountUpdatesUntilRemoval() =>
            Enumerable.Range(1, 20).First(_ => Update(discovery, TestMembers.MemberList(1)).Removed.Count > 0);

        (CountUpdatesUntilRemoval(), CountUpdatesUntilRemoval()).Should()
            .Be((MemberDiscovery.RemovalThreshold, MemberDiscovery.RemovalThreshold));
    }

    [Fact]
    public void Only_discovered_endpoints_count_toward_the_discovery_limit()
    {
        _probed.AddRange(Enumerable.Range(100, 30).Select(i => Probed($"http://m{i}:2379", EndpointSource.Discovered)));
        _probed.Add(Probed("http://m200:2379", EndpointSource.Configured));

        var changes = Update(CreateDiscovery(), TestMembers.MemberList(5));

        (changes.Added.Count, changes.SkippedCount).Should().Be((2, 2));
        changes.Added.Select(a => a.Label).Should().Equal("m2:2379", "m3:2379");
    }

    [Theory]
    [InlineData(null)]
    [InlineData(EndpointKind.Member)]
    [InlineData(EndpointKind.Gateway)]
    internal void Members_behind_an_advertised_Service_are_added_and_kept(EndpointKind? kind)
    {
        _probed[0] = Probed("http://etcd:2379", EndpointSource.Configured, member: 1) with { Kind = kind };
        var list = Advertise("http://etcd:2379", "http://mN:2379");

        Update(CheckCandidates(list), list).Added.Select(a => a.Label).Should().Equal("m1:2379", "m2:2379", "m3:2379");

        _probed.AddRange(list.Select(m => Probed(m.ClientUrls[1], EndpointSource.Discovered, m.Id)));
        Update(CreateDiscovery(), list).Should().BeEquivalentTo(new DiscoveryChanges([], [], 0));
    }

    [Fact]
    public void Member_behind_an_advertised_Service_is_added_only_after_its_own_address_has_responded()
    {
        _probed[0] = Probed("http://etcd:2379", EndpointSource.Configured, member: 1);
        List<ClusterMember> list = [.. Advertise("http://mN:2379", "http://etcd:2379"), new(4, "", [], true)];
        var view = CreateView(list);
        Update(CreateDiscovery(), list).Added.Should().BeEmpty();

        var discovery = CheckCandidates(list, silentHost: "m2");

        Update(discovery, list).Added.Select(a => a.Label).Should().Equal("m1:2379", "m3:2379");
        discovery.FindProblem(view, _probed).Should().Mention("http://m2:2379", "--endpoints");
        _probed.AddRange(list.Where(m => m.Id is 1 or 3).Select(m => Probed(m.ClientUrls[0], EndpointSource.Discovered, m.Id)));
        Enumerable.Range(0, MemberDiscovery.CandidateCheckPeriod).SelectMany(_ => discovery.GetDueCandidates(view, _probed)).ToList()
            .Should().Equal(Address("http://m2:2379"));

        discovery.OnCandidateChecked(Address("http://m2:2379"), hasResponded: true);

        Update(discovery, list).Added.Select(a => a.Label).Should().Equal("m2:2379");
        discovery.FindProblem(view, _probed).Should().BeNull();
    }

    [Fact]
    public void Member_that_is_down_is_added_without_a_check_if_its_Service_is_not_probed() =>
        Update(CreateDiscovery(), Advertise("http://mN:2379", "http://etcd:2379")).Added.Select(a => a.Label).Should()
            .Equal("m2:2379", "m3:2379");

    [Fact]
    public void Member_that_a_gateway_currently_reaches_is_added()
    {
        _probed[0] = Probed("http://balancer:2379", EndpointSource.Configured, member: 1) with { Kind = EndpointKind.Gateway };

        Update(CreateDiscovery(), TestMembers.MemberList(3)).Added.Select(a => a.Label).Should().Equal("m1:2379", "m2:2379", "m3:2379");
    }

    [Fact]
    public void Service_that_is_advertised_first_is_probed_alongside_the_members()
    {
        var list = Advertise("http://etcd:2379", "http://mN:2379");
        _probed[0] = Probed("http://m1:2379", EndpointSource.Configured, member: 1);

        var added = Update(CheckCandidates(list), list).Added;

        added.Select(a => a.Label).Should().Equal("etcd:2379", "m2:2379", "m3:2379");
        _probed.AddRange(added.Select((a, i) => Probed(a.ToString(), EndpointSource.Discovered, (ulong)i + 1)));
        Update(CreateDiscovery(), list).Should().BeEquivalentTo(new DiscoveryChanges([], [], 0));
    }

    [Fact]
    public void Loopback_address_that_every_member_advertises_points_to_the_local_member()
    {
        _probed[0] = Probed("http://127.0.0.1:2379", EndpointSource.Configured, member: 1);

        Update(CreateDiscovery("http://127.0.0.1:2379"), Advertise("http://127.0.0.1:2379", "http://mN:2379"))
            .Added.Select(a => a.Label).Should().Equal("m2:2379", "m3:2379");
    }

    [Theory]
    [InlineData("http://etcd:2379", "other members advertise too")]
    [InlineData("http://localhost:2379", "another host")]
    [InlineData("https://mN:2379", "only http URLs")]
    public void Member_without_a_usable_address_is_explained(string url, string reason)
    {
        _probed[0] = Probed("http://etcd:2379", EndpointSource.Configured, member: 1);

        CreateDiscovery().FindProblem(CreateView(Advertise(url)), _probed).Should().Mention(reason, "--endpoints");
    }

    [Fact]
    public void Members_that_are_about_to_be_added_are_no_problem() =>
        CreateDiscovery().FindProblem(CreateView(TestMembers.MemberList(3)), _probed).Should().BeNull();

    [Fact]
    public void Proxy_that_hides_the_member_list_is_explained() =>
        CreateDiscovery().FindProblem(ClusterView.Create([]), [_probed[0] with { Kind = EndpointKind.Proxy }]).Should()
            .Mention("gRPC proxy", "--endpoints");

    [Fact]
    public void Advertised_addresses_that_never_respond_are_explained_unless_one_responds()
    {
        var view = CreateView(TestMembers.MemberList(3));
        var unreachable = Reports.TestClusters.CreateEndpoint(2, null, 3, (ProbeOperation.Status, FailureReason.Dns, "no address"));
        _probed.Add(unreachable with { Source = EndpointSource.Discovered });

        CreateDiscovery().FindProblem(view, _probed).Should().Mention("http://m2:2379", "--endpoints");

        _probed.Add(Probed("http://m3:2379", EndpointSource.Discovered, member: 3));
        CreateDiscovery().FindProblem(view, _probed).Should().BeNull();
    }

    /// <summary>Creates three members that advertise the URLs, with their number in place of N.</summary>
    private static List<ClusterMember> Advertise(params string[] urls) =>
    [
        .. TestMembers.MemberList(3)
            .Select(m => m with { ClientUrls = [.. urls.Select(url => url.Replace("N", $"{m.Id}", StringComparison.Ordinal))] }),
    ];

    private static ClusterView CreateView(IReadOnlyList<ClusterMember> list) =>
        ClusterView.Create([TestMembers.Endpoint("m1:2379", TestMembers.Status(1, leader: 1), members: list)]);

    private static MemberDiscovery CreateDiscovery(string endpoint = "http://m1:2379") =>
        new(new ClusterConfiguration { Name = "a", Endpoints = [Address(endpoint)] });

    private MemberDiscovery CheckCandidates(IReadOnlyList<ClusterMember> list, string? silentHost = null)
    {
        var discovery = CreateDiscovery();
        foreach (var address in discovery.GetDueCandidates(CreateView(list), _probed))
        {
            discovery.OnCandidateChecked(address, hasResponded: address.Host != silentHost);
        }

        return discovery;
    }

    private DiscoveryChanges Update(MemberDiscovery discovery, IReadOnlyList<ClusterMember> list) =>
        discovery.Update(CreateView(list), _probed);

    private static EndpointAddress Address(string text) =>
        EndpointAddress.Parse(text, false).Address ?? throw new ArgumentException(text);

    private static EndpointSnapshot Probed(string address, EndpointSource source, ulong? member = null) => new()
    {
        Address = Address(address),
        Source = source,
        Operations = [],
        Sample = null,
        LastMemberId = member,
        Members = null,
    };
}
