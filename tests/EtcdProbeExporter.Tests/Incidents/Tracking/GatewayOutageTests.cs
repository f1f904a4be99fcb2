using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing.JsonGateway;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Text;
using EtcdProbeExporter.StatusPage;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Incidents.Tracking;

/// <summary>Each test describes the gateways with one word for each endpoint: ok, 404, or a dash for no result.</summary>
public sealed class GatewayOutageTests
{
    private readonly TestIncidentRecorder _recorder = new() { UsesFreshResults = true };
    private JsonGatewayState _gateways = new(IsProbed: false);

    [Fact]
    public void Time_without_any_gateway_is_one_row_and_leads_the_cost()
    {
        RollOffAndOn();

        var incident = _recorder.ReadJournal().Incidents.Single();
        incident.Sentence.Should().Be(
            "m1 failed JSON gateway requests, and m2 and m3 had the same problem. No JSON gateway worked for 50 s. "
                + "The cluster remained writable over gRPC.");
        IncidentRow.Create(incident, TimeFormat.FormatTimeOfDay).Should().ContainSingle(row => row.Kind == RowKind.Failing)
            .Which.Should().BeEquivalentTo(new { Period = "03:00:31 to 03:01:21", Text = "No JSON gateway worked" });
        IncidentImpact.Describe(incident).Should().Equal(("Time without writes", "none observed"), ("Time without a JSON gateway", "50 s"));
    }

    [Theory]
    [InlineData(1, 50)]
    [InlineData(61, 20)]
    public void Report_has_that_time_beside_an_unchanged_availability(int since, int seconds)
    {
        RollOffAndOn();

        var history = _recorder.History;
        var summaries = AvailabilitySummary.Create(
            history.Incidents, [history.Coverage!], TestClusters.Now.AddSeconds(since), _recorder.LatestReport!.TakenAt);

        summaries.Single().Should().BeEquivalentTo(new { JsonGatewayOutageSeconds = seconds, NotWritableSeconds = 0, Availability = 1 });
        AvailabilityFormatter.FormatText(summaries, 120).Should().MatchRegex($"WITHOUT JSON GATEWAY\n.* 100% +{seconds} s\n");
        AvailabilityFormatter.FormatMarkdown(summaries).Should().EndWith($"| 100% | {seconds} s |\n");
    }

    [Theory]
    [InlineData("404 404 ok")]
    [InlineData("404 - -")] // The other gateways have no result yet, as after a reload.
    public void Gateway_that_may_work_prevents_the_row(string gateways)
    {
        Record("ok ok ok", 1);

        Record(gateways, 10);

        _recorder.LatestIncident.GatewayOutageSeconds.Should().BeNull();
    }

    [Fact]
    public void Page_says_in_the_headline_and_for_each_member_that_gRPC_works()
    {
        Record("ok ok ok", 1);
        Record("404 404 404", 31);

        var page = new StatusPageRenderer("1", "/metrics").Render([_recorder.LatestReport!], null, "");

        page.Should().Contain("No JSON gateway has worked for 30 s. The cluster is still writable over gRPC.</p>")
            .And.Contain("<dd class=\"critical\">HTTP 404, while gRPC works</dd>", Exactly.Thrice());
    }

    [Theory]
    [InlineData("404 ok ok", false)]
    [InlineData("ok 404 ok", true)]
    public void Headline_names_a_failing_gateway_only_while_its_member_runs(string gateways, bool isNamed)
    {
        Record("ok ok ok", 1);
        Record(gateways, 10);
        var firstDown = new TestIncidentRecorder();
        firstDown.Record(TestIncidentRecorder.CreateCluster(leader: 3, 1), 10);
        var gatewayRows = _recorder.LatestIncident.Faults.Select(row => row with { IsCause = false });

        var incident = firstDown.LatestIncident with { Faults = [.. firstDown.LatestIncident.Faults, .. gatewayRows] };

        incident.Sentence.Should().StartWith("m1 is down");
        incident.Sentence.Contains("JSON gateway", StringComparison.Ordinal).Should().Be(isNamed);
    }

    private void RollOffAndOn()
    {
        Record("ok ok ok", 10);
        Record("404 ok ok", 10);
        Record("404 404 ok", 10);
        Record("404 404 404", 45);
        Record("- 404 404", 5);
        Record("ok 404 404", 10);
        Record("ok ok ok", 20);
    }

    private void Record(string gateways, int seconds)
    {
        var healthy = TestClusters.Healthy();
        var endpoints = healthy.Endpoints.Zip(gateways.Split(' '), (endpoint, word) => endpoint with
        {
            Probes = endpoint.Probes with
            {
                Kind = EndpointKind.Member,
                OptionalResults = endpoint.Probes.OptionalResults.With(CreateResult(word)),
            },
        });
        var state = healthy with { Endpoints = [.. endpoints] };
        _gateways = _gateways.Update(state, setting: null);
        _recorder.Record(state.With(_gateways), seconds);
    }

    private static JsonGatewayResult? CreateResult(string word) => word switch
    {
        "ok" => new(null, TimeSpan.Zero, Instant.Origin),
        "404" => new(new(JsonGatewayFailureKind.NotFound, 404, "404 page not found"), TimeSpan.Zero, Instant.Origin),
        _ => null,
    };
}
