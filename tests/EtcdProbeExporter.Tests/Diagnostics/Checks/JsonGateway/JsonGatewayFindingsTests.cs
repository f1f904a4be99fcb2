using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Cli.Check;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Incidents.Timeline;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.JsonGateway;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.StatusPage;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Diagnostics.Checks.JsonGateway;

/// <summary>Each test describes the gateways with one word for each endpoint: ok, an HTTP status, or a dash for no result.</summary>
public sealed class JsonGatewayFindingsTests
{
    [Theory]
    [InlineData("ok ok ok", null, false, "")]
    [InlineData("404 404 404", null, false, "Info")]
    [InlineData("404 404 404", null, true, "Critical Critical Critical")]
    [InlineData("404 404 404", true, false, "Critical Critical Critical")]
    [InlineData("404 ok ok", null, false, "Warning")]
    [InlineData("404 ok ok", true, false, "Warning")]
    [InlineData("404 - -", null, true, "Critical")]
    [InlineData("- - -", true, true, "")]
    [InlineData("400 400 400", null, false, "Info")]
    [InlineData("400 400 400", null, true, "Warning Warning Warning")]
    [InlineData("400 400 400", true, false, "Critical Critical Critical")]
    public void Severity_follows_the_setting_and_the_past(string gateways, bool? setting, bool hasWorked, string levels)
    {
        var diagnosis = Diagnosis.Diagnose(AddGateways(TestClusters.Healthy(), gateways, setting, hasWorked));

        string.Join(' ', diagnosis.Findings.Select(finding => finding.Level)).Should().Be(levels);
        diagnosis.Findings.Should().NotContain(finding => finding.IsFault == (finding.Level == Severity.Info));
        diagnosis.IsAllClear.Should().Be(levels.Length == 0);
        diagnosis.IsWritable.Should().BeTrue();
    }

    [Theory]
    [InlineData(EndpointKind.Gateway)]
    [InlineData(EndpointKind.Member)] // It has reached only one member so far.
    internal void Load_balancer_that_never_served_the_gateway_is_only_a_notice(EndpointKind kind)
    {
        var balancer = TestClusters.CreateEndpoint(4, TestMembers.Status(1, 1)) with { Kind = kind, LastMemberId = 1 };
        var state = TestClusters.CreateState([.. TestClusters.Healthy().Probes.Endpoints, balancer]);

        var diagnosis = Diagnosis.Diagnose(AddGateways(state, "ok ok ok 404"));

        diagnosis.Findings.Should().ContainSingle(finding => finding.Runbook == "EtcdJsonGatewayFailing")
            .Which.Level.Should().Be(Severity.Info);
    }

    [Theory]
    [InlineData("3.5.30 3.4.23 3.4.23", "ok 404 404", false)] // The upgrade adds the gateway.
    [InlineData("3.5.30 3.4.23 3.4.23", "404 ok ok", true)] // The upgrade drops it.
    [InlineData("3.5.30 3.5.30 3.5.16", "ok ok 404", true)]
    [InlineData("3.5.30 3.4.23 3.4.23", "ok ok 404", true)]
    [InlineData("unknown 3.4.23 3.4.23", "ok 404 404", true)]
    public void Gateway_that_never_worked_is_excused_only_on_an_older_minor_release(string versions, string gateways, bool isProblem)
    {
        var cluster = CreateCluster(versions);

        var state = AddGateways(cluster, gateways);
        var withoutWorkingMembers = Continue(state, cluster, gateways.Replace("ok", "-", StringComparison.Ordinal));

        (GetGateError(state) is not null).Should().Be(isProblem);
        withoutWorkingMembers.JsonGateways!.IsOutage.Should().Be(isProblem);
    }

    [Fact]
    public void Gateway_that_has_worked_is_not_excused_on_an_older_release()
    {
        var state = AddGateways(CreateCluster("3.5.30 3.4.23 3.4.23"), "ok ok 404", hasWorked: true);

        state.JsonGateways!.Problems.Should().ContainSingle();
    }

    [Theory]
    [InlineData("balancer m2 m3", true, false)]
    [InlineData("balancer m2 m3", false, true)]
    [InlineData("m1 m2 m3", true, true)]
    [InlineData("127.0.0.1 m2 m3", true, true)]
    [InlineData("alias1 alias2 alias3", true, true)]
    public void Discovery_excuses_an_address_that_no_member_advertises(string hosts, bool usesDiscovery, bool isProblem)
    {
        var state = AddGateways(CreateCluster(hosts: hosts) with { UsesDiscovery = usesDiscovery }, "404 ok ok");

        state.JsonGateways!.Problems.Any().Should().Be(isProblem);
        (GetGateError(state) is not null).Should().Be(isProblem);
    }

    [Fact]
    public void Status_503_does_not_blame_the_certificate()
    {
        var diagnosis = Diagnosis.Diagnose(AddGateways(TestClusters.Healthy(), "503 ok ok"));

        $"{diagnosis.Findings.Single().Text} {diagnosis.FirstStep!.Text}".Should().Contain("HTTP 503").And.NotContain("certificate");
    }

    [Theory]
    [InlineData("404 ok ok,- ok ok,404 ok ok,- ok ok,ok ok ok", "m1*is failing JSON gateway*HTTP 404*", "m1*serves JSON gateway*again")]
    [InlineData("ok ok ok,- ok ok,ok ok ok")]
    [InlineData("404 404 404,- 404 404,404 404 404")]
    public void Timeline_has_one_event_when_a_problem_begins_and_one_when_it_ends(string sequence, params string[] expected)
    {
        var state = TestClusters.Healthy();
        List<TimelineEvent> events = [];

        foreach (var gateways in sequence.Split(','))
        {
            var next = Continue(state, TestClusters.Healthy(), gateways);
            events.AddRange(TimelineEventFactory.FromChanges(Diagnosis.Diagnose(state), Diagnosis.Diagnose(next)));
            state = next;
        }

        events.Should().HaveSameCount(expected);
        events.Zip(expected).ToList().ForEach(pair => pair.First.Text.Should().Match(pair.Second));
        events.ForEach(e => (e.Kind, e.Before, e.After).Should().Be((EventKind.State, "healthy", "healthy"), "3.0.0 knows that kind"));
    }

    [Fact]
    public void Lost_gateway_changes_neither_the_step_nor_the_diagnosis_of_a_hung_leader()
    {
        var alone = Diagnosis.Diagnose(TestClusters.HungLeader());

        var both = Diagnosis.Diagnose(AddGateways(TestClusters.HungLeader(), "404 404 404", setting: true));

        both.FirstStep!.Text.Should().Be(alone.FirstStep!.Text);
        AlertDiagnosis.Format(both).Should().Be(AlertDiagnosis.Format(alone));
        both.FindFault(both.State.Endpoints[0])!.Cause.Should().Be(alone.FindFault(alone.State.Endpoints[0])!.Cause);
    }

    [Theory]
    [InlineData("404 404 -", true)]
    [InlineData("404 ok -", false)]
    public void Gateway_precedes_a_member_that_is_down_only_if_it_pages(string gateways, bool isFirst)
    {
        ProbeOperation[] operations = [ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status];
        var down = TestClusters.CreateEndpoint(3, null, 3, [.. operations.Select(o => (o, FailureReason.Connect, "connection refused"))]);
        var state = TestClusters.CreateState([.. TestClusters.Healthy().Probes.Endpoints.Take(2), down]);

        var diagnosis = Diagnosis.Diagnose(AddGateways(state, gateways, hasWorked: true));

        diagnosis.MostUrgent!.IsAboutJsonGateway.Should().Be(isFirst);
    }

    [Theory]
    [InlineData("ok ok ok", 1, null)]
    [InlineData("404 404 404", 1, null)]
    [InlineData("404 ok ok", 0, null)]
    [InlineData("404 ok ok", 1, "m1")]
    [InlineData("ok - ok", 1, "m2")]
    public void Required_failure_tolerance_fails_if_a_member_lacks_the_gateway_of_the_others(string gateways, int required, string? name)
    {
        var error = GetGateError(AddGateways(CreateCluster(), gateways), required);

        (error ?? "none").Should().Match(name is null ? "none" : $"*JSON gateway did not work on {name},*--probe.json-gateway=false");
    }

    [Theory]
    [InlineData(false, "All 2 clusters are healthy", "notice about the JSON gateway: <a href=\"?cluster=prod\">", "<th>Problem</th>")]
    [InlineData(true, "1 of 2 clusters are healthy", "<th>Problem</th>", "notice about the JSON gateway")]
    public void Overview_counts_a_cluster_as_healthy_if_it_never_had_a_gateway(bool hasWorked, string count, string shown, string absent)
    {
        var state = TestClusters.Healthy();
        var other = new ClusterReport(Diagnosis.Diagnose(state with { Probes = state.Probes with { Name = "other" } }));
        var without = new ClusterReport(Diagnosis.Diagnose(AddGateways(state, "404 404 404", hasWorked: hasWorked)));

        var page = new StatusPageRenderer("1", "/metrics").Render([other, without], null, "");

        page.Should().ContainAll(count, shown).And.NotContain(absent);
    }

    private static ClusterState AddGateways(ClusterState state, string gateways, bool? setting = null, bool hasWorked = false)
    {
        var previous = hasWorked ? AddGateways(state, "ok ok ok") : state;
        return Continue(previous, state, gateways, setting);
    }

    private static ClusterState Continue(ClusterState previous, ClusterState state, string gateways, bool? setting = null)
    {
        var endpoints = state.Endpoints.Zip(gateways.Split(' '), (endpoint, word) =>
            endpoint with { Probes = endpoint.Probes with { OptionalResults = endpoint.Probes.OptionalResults.With(CreateResult(word)) } });
        var next = state with { Endpoints = [.. endpoints] };
        return next.With((previous.JsonGateways ?? new JsonGatewayState(IsProbed: false)).Update(next, setting));
    }

    /// <param name="hosts">One host for each member. The members advertise m1, m2 and m3.</param>
    private static ClusterState CreateCluster(string versions = "3.5.16 3.5.16 3.5.16", string hosts = "m1 m2 m3") =>
        TestClusters.CreateState(
        [
            .. TestClusters.Healthy().Probes.Endpoints.Zip(versions.Split(' '), hosts.Split(' ')).Select(member => member.First with
            {
                Kind = EndpointKind.Member,
                Address = new EndpointAddress("http", member.Third, 2379),
                Sample = member.First.Sample! with { Status = member.First.Status! with { Version = member.Second } },
            }),
        ]);

    private static string? GetGateError(ClusterState state, int required = 1) =>
        CheckRunner.GetToleranceError(new ClusterReport(Diagnosis.Diagnose(state)), required);

    private static JsonGatewayResult? CreateResult(string word) => word switch
    {
        "ok" => new(null, TimeSpan.Zero, Instant.Origin),
        "404" => new(new(JsonGatewayFailureKind.NotFound, 404, "404 page not found"), TimeSpan.Zero, Instant.Origin),
        "503" => new(new(JsonGatewayFailureKind.Unavailable, 503, "connection refused"), TimeSpan.Zero, Instant.Origin),
        "400" => new(new(JsonGatewayFailureKind.CommonName, 400, "CommonName of client"), TimeSpan.Zero, Instant.Origin),
        _ => null,
    };
}
