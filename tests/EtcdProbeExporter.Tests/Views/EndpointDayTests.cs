using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Tests.Findings;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Views;

namespace EtcdProbeExporter.Tests.Views;

/// <summary>Tests the 24-hour state history that the status page reconstructs from retained events.</summary>
public sealed class EndpointDayTests
{
    private static readonly DateTimeOffset Now = Reported.Now;

    [Fact]
    public void A_calm_day_is_one_band_from_when_it_was_watched() => Day(hoursKnown: 5).Should().Equal("19-24 Healthy", "0-19 ");

    [Fact]
    public void A_state_lasts_from_its_event_to_the_next() => Day(
            hoursKnown: 48, State(-30, "healthy", "slow"), State(-29, "slow", "healthy"), State(-4, "healthy", "write_stalled"),
            State(-3, "write_stalled", "healthy"), State(-1, "healthy", "slow") with { Endpoint = "m2:2379" })
        .Should().Equal("21-24 Healthy", "20-21 WriteStalled", "0-20 Healthy");

    [Fact]
    public void A_hang_is_one_band_though_its_place_was_found_later() => Day(
            hoursKnown: 24, State(-4, "healthy", "write_stalled"), State(-3, "write_stalled", "write_stalled"),
            State(-2, "write_stalled", "healthy"))
        .Should().Equal("22-24 Healthy", "20-22 WriteStalled", "0-20 Healthy");

    [Fact]
    public void The_drawing_of_an_incident_has_one_band_for_a_hang_whose_place_was_found_later()
    {
        var rounds = new WatchedRounds();
        rounds.Watch(Reported.Healthy(), 5);
        var probes = Reported.HungLeader().Endpoints.Select(e => e.Probes);
        foreach (var site in new[] { StallSite.Unclear, StallSite.Log })
        {
            rounds.Watch(Reported.Cluster([.. probes], verdicts: (1, EndpointState.WriteStalled, site)), 10);
        }

        var html = new HtmlText();
        IncidentDrawing.Write(html, rounds.Newest, rounds.Last!.At);

        rounds.Newest.Timeline.Where(e => e.After == "write_stalled").Should().HaveCount(2);
        html.ToString().Should().Contain("m1: write_stalled from ", Exactly.Once());
    }

    /// <summary>At startup the exporter records only unhealthy states, so a fault that ended during a gap has no end event.</summary>
    [Fact]
    public void Nothing_is_said_of_a_time_in_which_nobody_watched() => Day(
            hoursKnown: 24, State(-10, "healthy", "unreachable"), Absence(-8, -6), Absence(-4, -2), State(-2, "unknown", "slow"),
            State(-1, "slow", "healthy"))
        .Should().Equal(
            "23-24 Healthy", "22-23 Slow", "20-22 ", "18-20 Healthy", "16-18 ", "14-16 Unreachable", "0-14 Healthy");

    [Fact]
    public void An_endpoint_was_nothing_before_it_was_probed() => Day(
            hoursKnown: 24, State(-2, "", "") with { Kind = EventKind.Membership, Before = null, After = null })
        .Should().Equal("22-24 Healthy", "0-22 ");

    [Fact]
    public void The_page_leads_from_what_was_not_well_to_its_incident()
    {
        var rounds = new WatchedRounds();
        rounds.Watch(Reported.Healthy(), 5);
        rounds.Watch(WatchedRounds.Down(leader: 1, 3), 30);
        rounds.Watch(Reported.Healthy(), 60);
        var (past, incident) = (rounds.Last!, rounds.Newest);
        var at = past.KnownSince!.Value.AddHours(2);

        var page = PageOf(past, [incident], at);

        page.Should().Contain("<h3>1 incident in the last 24 hours</h3>").And.Contain($"<a href=\"#{incident.Id}\"><rect class=\"warning\"")
            .And.Contain($"id=\"{incident.Id}\"").And.Contain("m3: unreachable from ");
        PageOf(past with { Events = [] }, [], at).Should().Contain("<h3>No incidents since 03:00:01, when monitoring started</h3>");
        PageOf(past with { Events = [] }, [], at.AddDays(2)).Should().Contain("<h3>No incidents in the last 24 hours</h3>");
    }

    [Fact]
    public void A_time_without_data_is_an_event_with_its_beginning()
    {
        var rounds = new WatchedRounds(new JournalContent([], [], Now.AddHours(-1)));
        rounds.Watch(Reported.Healthy());
        rounds.Watch(Reported.Healthy(), every: 40);

        rounds.History.Events.Select(e => e.NothingKnownSince).Should().Equal(Now.AddHours(-1), Now.AddSeconds(1));
        rounds.Last!.KnownSince.Should().Be(Now.AddHours(-1));
    }

    private static string PageOf(Round round, IReadOnlyList<Incident> incidents, DateTimeOffset at) => new StatusPage("1.0.0", "/metrics")
        .Of([round with { Probes = round.Probes with { TakenAt = at }, Incidents = incidents }], null, "")!;

    private static IEnumerable<string> Day(int hoursKnown, params TimelineEvent[] events) => EndpointDay
        .Of(
            Reported.Healthy().Endpoints[0],
            Reported.Healthy() with { Events = events, KnownSince = Now.AddHours(-hoursKnown) },
            Now.AddHours(-24))
        .Select(band => FormattableString.Invariant($"{Hour(band.From)}-{Hour(band.To)} {band.State}"));

    private static double Hour(DateTimeOffset at) => (at - Now.AddHours(-24)).TotalHours;

    private static TimelineEvent State(int hours, string before, string after) => new()
    {
        At = Now.AddHours(hours),
        Cluster = "prod",
        Kind = EventKind.State,
        Endpoint = "m1:2379",
        Before = before,
        After = after,
        Text = "",
    };

    private static TimelineEvent Absence(int from, int to) => new()
    {
        At = Now.AddHours(to),
        Cluster = "prod",
        Kind = EventKind.Exporter,
        NothingKnownSince = Now.AddHours(from),
        Text = "",
    };
}
