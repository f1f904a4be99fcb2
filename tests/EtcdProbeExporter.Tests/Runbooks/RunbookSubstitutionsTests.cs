using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Runbooks;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Runbooks;

/// <summary>Tests the substitution of cluster values for the examples in runbooks.</summary>
public sealed class RunbookSubstitutionsTests
{
    private static readonly RunbookSubstitutions EmptySubstitutions = new(new RunbookContext());

    private const string ExportEndpointsLine =
        "export ETCDCTL_ENDPOINTS=etcd1.invalid:2379,etcd2.invalid:2379,etcd3.invalid:2379     # every member";

    private const string AllThreeEndpoints = "export ETCDCTL_ENDPOINTS=m1:2379,m2:2379,m3:2379";

    /// <summary>The wildcard pattern of a line that takes the endpoints from the reader's list.</summary>
    private const string ListedEndpoints = "export ETCDCTL_ENDPOINTS=${MEMBERS_*:-127.0.0.1:0}; *STOP: *";

    private static readonly ClusterConfiguration Cluster = new()
    {
        Name = "prod",
        Endpoints = [],
        Tls = new TlsConfiguration { CaFile = "/pki/ca.crt", CertFile = "/pki/it's mine.crt", KeyFile = "/pki/key" },
        Auth = new AuthConfiguration { Username = "probe", Password = "hidden" },
    };

    private static readonly RunbookContext Context =
        RunbookContext.FromDiagnosis(
            Diagnosis.Diagnose(TestClusters.HungLeader()), Cluster, "m1:2379", new Uri("http://exporter:10379/"));

    private static readonly RunbookSubstitutions Substitutions = new(Context);

    [Fact]
    public void Known_addresses_and_paths_replace_examples()
    {
        Substitutions.ExpandCommand(ExportEndpointsLine).Should().Equal(
            "export ETCDCTL_ENDPOINTS=m1:2379,m2:2379,m3:2379", "# this cluster requires authentication: also set ETCDCTL_USER");
        new RunbookSubstitutions(Context with { Endpoints = ["https://m1:2379", "https://m2:2379"] }).ExpandCommand(ExportEndpointsLine)
            .Should().Equal(
            "export ETCDCTL_ENDPOINTS=https://m1:2379,https://m2:2379",
            "if [ -r /pki/ca.crt ] && [ -r '/pki/it'\\''s mine.crt' ] && [ -r /pki/key ]; then "
                + "export ETCDCTL_CACERT=/pki/ca.crt ETCDCTL_CERT='/pki/it'\\''s mine.crt' ETCDCTL_KEY=/pki/key; fi     "
                + "# paths on the exporter's host",
            "# this cluster requires authentication: also set ETCDCTL_USER");
        Substitutions.ExpandCommand("export ENDPOINT=etcd1.invalid:2379     # the affected endpoint").Should()
            .Equal("export ENDPOINT=m1:2379");
        Substitutions.ExpandCommand("export METRICS=http://etcd1.invalid:2379/metrics").Should().Equal(
            "export METRICS='http://exporter:10379/etcd/metrics?cluster=prod&endpoint=m1%3A2379'");
        Substitutions.ExpandCommand("export NODE=node-1").Should().Equal("export NODE=m1");
        Substitutions.ExpandCommand("export EXPORTER=127.0.0.1:10379").Should().Equal("export EXPORTER=exporter:10379");
    }

    /// <summary>A pasted example would overwrite the reader's variable and send the next command to an unrelated host.</summary>
    [Theory]
    [InlineData("export PEER=etcd2.invalid NIC=eth0     # the other member", "# export PEER=<host2> NIC=eth0     # the other member")]
    [InlineData("export INITIAL_CLUSTER=m1=http://etcd1.invalid:2380", "# export INITIAL_CLUSTER=<name1>=http://<host1>:2380")]
    [InlineData("export ETCDCTL_ENDPOINTS=etcd1.invalid:2379,etcd2.invalid:2379",
        "# export ETCDCTL_ENDPOINTS=<host1>:2379,<host2>:2379")]
    [InlineData("export ENDPOINT=etcd1.invalid:2379", "# export ENDPOINT=<host1>:2379")]
    [InlineData("ETCDCTL_ENDPOINTS=$ENDPOINT etcdctl defrag", "ETCDCTL_ENDPOINTS=${ENDPOINT:?} etcdctl defrag")]
    [InlineData("export EXPORTER=127.0.0.1:10379", "export EXPORTER=127.0.0.1:10379")]
    [InlineData("export BACKUP=/var/tmp/etcd-now.db", "export BACKUP=/var/tmp/etcd-now.db")]
    public void Commands_with_unknown_values_are_safe_to_paste(string line, string expected) =>
        EmptySubstitutions.ExpandCommand(line).Should().Equal(expected);

    [Fact]
    public void Procedure_on_a_node_keeps_the_certificate_of_the_shell() =>
        new RunbookSubstitutions(Context with { Endpoints = ["https://m1:2379"] })
            .ExpandBlock([ExportEndpointsLine, "etcd_functions_match 2 || . etcd-functions.sh"]).Should()
            .ContainMatch("if [ -z \"$ETCDCTL_CERT\" ] && * export ETCDCTL_CACERT=*");

    [Fact]
    public void Context_lists_the_members_with_the_leader_last() => Context.Order.Should().Equal(
        new RunbookMember("m1:2379", "m1", false), new RunbookMember("m3:2379", "m3", false), new RunbookMember("m2:2379", "m2", true));

    [Theory]
    [InlineData("http://{0}.etcd:2379", "export ETCDCTL_ENDPOINTS=http://m1.etcd:2379,http://m2.etcd:2379,http://m3.etcd:2379")]
    [InlineData("http://m1:2379", ListedEndpoints)]
    public void Load_balancer_is_replaced_by_the_addresses_that_only_one_member_advertises(string clientUrl, string expected)
    {
        var balancer = TestClusters.Healthy().Endpoints[0].Probes with { Kind = EndpointKind.Gateway };
        var members = balancer.Members!.Select(m => m with { ClientUrls = [clientUrl.Replace("{0}", m.Name, StringComparison.Ordinal)] });
        var neverStarted = new ClusterMember(4, "", [], IsLearner: true);
        var state = TestClusters.CreateState([balancer with { Members = [.. members, neverStarted] }]);

        var context = RunbookContext.FromDiagnosis(Diagnosis.Diagnose(state), null, null, null);

        new RunbookSubstitutions(context).ExpandCommand(ExportEndpointsLine).Single().Should().Match(expected);
    }

    [Theory]
    [InlineData("m1:2379", "http://m{0}:2379", "m1:2379,http://m2:2379,http://m3:2379")]
    [InlineData("127.0.0.1:12379", "http://127.0.0.1:{0}2379", "127.0.0.1:12379,http://127.0.0.1:22379,http://127.0.0.1:32379")]
    [InlineData("m1:12379", "http://127.0.0.1:{0}2379", null)]
    [InlineData("127.0.0.1:2379", "http://localhost:2379", null)]
    [InlineData("127.0.0.1:2379", "https://m{0}:2379", null)]
    [InlineData("https://m1:2379", "https://m{0}:2379", "https://m1:2379,https://m2:2379,https://m3:2379")]
    public void One_endpoint_is_completed_from_the_member_list_or_by_the_reader(string endpoint, string clientUrl, string? expected)
    {
        var probes = Advertise(CreateMember(1), clientUrl) with { Address = EndpointAddress.Parse(endpoint, false).Address! };

        FillInEndpoints([probes]).Should().Match(expected is null ? ListedEndpoints : $"export ETCDCTL_ENDPOINTS={expected}");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Member_with_two_names_is_listed_once(bool isRunning)
    {
        var member = isRunning ? CreateMember(1) : TestClusters.CreateEndpoint(1, null);
        var alias = member with { Address = EndpointAddress.Parse("alias:2379", false).Address! };

        FillInEndpoints([member, alias, CreateMember(2), CreateMember(3)]).Should().Be(AllThreeEndpoints);
    }

    /// <summary>The exporter started during the outage, and the members advertise no address that identifies them.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void Three_plain_endpoints_are_all_listed_during_an_outage(int running) => FillInEndpoints(
        [
            .. Enumerable.Range(1, 3).Select(number => number <= running
                ? Advertise(CreateMember(number), "http://localhost:2379")
                : TestClusters.CreateEndpoint(number, null) with { LastMemberId = null }),
        ]).Should().Be(AllThreeEndpoints);

    /// <summary>EtcdLearnerLagging and EtcdSplitBrain compare such an endpoint with the voting members.</summary>
    [Fact]
    public void Learner_and_member_of_another_cluster_stay_in_the_list()
    {
        var learner = TestClusters.CreateEndpoint(4, TestMembers.Status(4, 1, learner: true), members: 4);
        var stranger = TestClusters.CreateEndpoint(5, TestMembers.Status(5, 5, cluster: 99));
        var voters = Enumerable.Range(1, 3).Select(number => CreateMember(number) with { Members = learner.Members });

        FillInEndpoints([.. voters, learner, stranger]).Should().Be($"{AllThreeEndpoints},m4:2379,m5:2379");
    }

    [Fact]
    public void Member_that_has_split_off_is_listed_once()
    {
        var stray = TestClusters.CreateEndpoint(3, TestMembers.Status(9, 9, cluster: 99)) with { LastMemberId = 9 };

        FillInEndpoints([CreateMember(1), CreateMember(2), stray]).Should().Be(AllThreeEndpoints);
    }

    [Fact]
    public void Reader_lists_the_members_until_the_member_list_is_known()
    {
        var cluster = Cluster with { Auth = null, Discover = true };

        FillInEndpoints([TestClusters.CreateEndpoint(1, null)], cluster).Should().Match(ListedEndpoints);
        FillInEndpoints([CreateMember(1)], cluster).Should().Be("export ETCDCTL_ENDPOINTS=m1:2379,http://m2:2379,http://m3:2379");
    }

    [Fact]
    public void Configured_seed_is_not_used_and_its_certificates_are_still_filled_in()
    {
        var seed = EndpointAddress.Parse("https://m1:2379", false).Address!;
        var context = RunbookContext.FromConfiguration(Cluster with { Endpoints = [seed], Discover = true }, null);

        var lines = new RunbookSubstitutions(context).ExpandCommand(ExportEndpointsLine).ToList();

        lines[0].Should().Match(ListedEndpoints);
        lines.Should().ContainMatch("* export ETCDCTL_CACERT=/pki/ca.crt *");
    }

    [Fact]
    public void Clusters_with_the_same_name_do_not_share_a_member_list()
    {
        RunbookContext[] contexts =
        [
            new() { Cluster = "default", Seed = "a:2379" }, new() { Cluster = "default", Seed = "b:2379" },
            new() { Cluster = "default", Exporter = "http://a:10379" }, new() { Cluster = "default", Exporter = "http://b:10379" },
        ];

        contexts.Select(context => new RunbookSubstitutions(context).ExpandCommand(ExportEndpointsLine).Single()).Should()
            .OnlyHaveUniqueItems();
    }

    [Fact]
    public void Initial_cluster_omits_a_member_that_is_down_and_keeps_one_that_is_not_probed()
    {
        var survivor = TestClusters.Healthy().Endpoints[0].Probes;
        var members = survivor.Members!.Select(member => member with { PeerUrls = [$"http://{member.Name}:2380"] });
        var state = TestClusters.CreateState([survivor with { Members = [.. members] }, TestClusters.CreateEndpoint(2, null)]);

        RunbookContext.FromDiagnosis(Diagnosis.Diagnose(state), null, null, null).InitialCluster.Should()
            .Be("m1=http://m1:2380,m3=http://m3:2380");
    }

    /// <summary>The reader may skip the export line, and some pages have none.</summary>
    [Fact]
    public void Required_variable_is_guarded_even_if_its_value_is_known() =>
        Substitutions.ExpandCommand("talosctl -n $NODE shutdown").Should().Equal("talosctl -n ${NODE:?} shutdown");

    /// <summary>The member may require a client certificate, and there is no exporter to proxy the request.</summary>
    [Fact]
    public void Metrics_command_uses_cluster_certificates_when_there_is_no_exporter()
    {
        var address = EndpointAddress.Parse("https://m1:2379", false).Address;
        var substitutions = new RunbookSubstitutions(RunbookContext.FromConfiguration(Cluster with { Endpoints = [address!] }, address));

        substitutions.ExpandCommand("export METRICS=http://etcd1.invalid:2379/metrics").Should()
            .Equal("export METRICS=https://m1:2379/metrics");
        substitutions.ExpandCommand("curl -s \"$METRICS\" | grep x").Should().Equal(
            "curl -s --cacert \"$ETCDCTL_CACERT\" --cert \"$ETCDCTL_CERT\" --key \"$ETCDCTL_KEY\" \"$METRICS\" | grep x");
        Substitutions.ExpandCommand("curl -s \"$METRICS\" | grep x").Should().Equal("curl -s \"$METRICS\" | grep x");
    }

    [Theory]
    [InlineData("a.b:1,c", "a.b:1,c")]
    [InlineData("", "''")]
    [InlineData("$(reboot)", "'$(reboot)'")]
    [InlineData("a'; reboot #", "'a'\\''; reboot #'")]
    [InlineData("a\nreboot", null)]
    public void Value_is_quoted_as_one_shell_word_or_rejected(string value, string? quoted) =>
        Shell.Quote(value).Should().Be(quoted);

    private static EndpointSnapshot CreateMember(int number) => TestClusters.CreateEndpoint(number, TestMembers.Status((ulong)number, 1));

    /// <summary>Gives each member in the endpoint's list this client URL, with its ID in place of <c>{0}</c>.</summary>
    private static EndpointSnapshot Advertise(EndpointSnapshot endpoint, string clientUrl) => endpoint with
    {
        Members =
        [
            .. endpoint.Members!.Select(m => m with { ClientUrls = [clientUrl.Replace("{0}", $"{m.Id}", StringComparison.Ordinal)] }),
        ],
    };

    private static string FillInEndpoints(IReadOnlyList<EndpointSnapshot> endpoints, ClusterConfiguration? configuration = null)
    {
        var context = RunbookContext.FromDiagnosis(Diagnosis.Diagnose(TestClusters.CreateState(endpoints)), configuration, null, null);
        return new RunbookSubstitutions(context).ExpandCommand(ExportEndpointsLine).Single();
    }
}
