using System.Globalization;
using System.Text.Json;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Web;

/// <summary>
/// Serves <c>/api/v1/incidents</c>, <c>/api/v1/events</c> and <c>/api/v1/health</c>. The first two accept the filters <c>?cluster=</c> and
/// <c>?since=</c>.
/// </summary>
/// <param name="exporter">The source of the current cluster states.</param>
internal sealed class HistoryEndpoints(History history, IServedExporter exporter)
{
    public Task IncidentsAsync(HttpContext context) => AnswerAsync(context, (cluster, since) => JsonSerializer.SerializeToUtf8Bytes(
        new IncidentsDocument { Incidents = history.Incidents(cluster, since) }, HistoryJson.Indented.IncidentsDocument));

    public Task EventsAsync(HttpContext context) => AnswerAsync(context, (cluster, since) => JsonSerializer.SerializeToUtf8Bytes(
        new EventsDocument { Events = history.Events(cluster, since) }, HistoryJson.Indented.EventsDocument));

    /// <summary>Responds with 200 if the cluster or endpoint is usable, and 503 otherwise. The body is a one-line reason.</summary>
    public Task HealthAsync(HttpContext context)
    {
        var (cluster, endpoint) = (context.Request.Asked("cluster"), context.Request.Asked("endpoint"));
        var found = exporter.Rounds().Where(r => cluster is null || r.Name == cluster).ToList();
        if (found.Count != 1)
        {
            return found.Count == 0
                ? Answers.SendAsync(context, StatusCodes.Status404NotFound, "cluster not found\n")
                : Answers.SendAsync(
                    context, StatusCodes.Status400BadRequest, "multiple clusters are configured; select one with ?cluster=NAME\n");
        }

        var one = found[0].Endpoints.FirstOrDefault(e => endpoint == e.Label || endpoint == e.Probes.Address.Authority);
        var health = endpoint is null ? WriteHealth.Of(found[0]) : one is not null ? WriteHealth.Of(one) : null;
        return health is null
            ? Answers.SendAsync(context, StatusCodes.Status404NotFound, "endpoint not found\n")
            : Answers.SendAsync(
                context, health.Serves ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable, health.Line + "\n");
    }

    private Task AnswerAsync(HttpContext context, Func<string?, DateTimeOffset?, byte[]> answer)
    {
        var text = context.Request.Asked("since");
        var since = text is null ? null : Since(text);
        if (text is not null && since is null)
        {
            return Answers.SendAsync(
                context,
                StatusCodes.Status400BadRequest,
                "invalid since parameter: expected a duration (2h) or a timestamp (2026-03-01T03:00:00Z)\n");
        }

        return Answers.SendAsync(context, StatusCodes.Status200OK, Answers.Json, answer(context.Request.Asked("cluster"), since));
    }

    private DateTimeOffset? Since(string text) =>
        PrometheusDuration.Parse(text) is (var span, null) ? history.Now - span
        : DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var at) ? at
        : null;
}

/// <summary>
/// Indicates whether clients can use an endpoint or a cluster. It is intended for load balancers, keepalived and Patroni.
/// </summary>
/// <param name="Line">The state and the reason, on one line.</param>
internal sealed record WriteHealth(bool Serves, string Line)
{
    public static WriteHealth Of(Round round) => round.Probes.Writable switch
    {
        true => new WriteHealth(true, "writable"),
        false => new WriteHealth(false, $"not writable: {Reason(round)}"),
        null when round.Probes.Last(ProbeOperation.Get) is { Succeeded: true } => new WriteHealth(true, "readable; writes are not probed"),
        null => new WriteHealth(false, "unknown: no recent successful probe"),
    };

    public static WriteHealth Of(EndpointVerdict endpoint)
    {
        var failures = StallWords.LabelledFailures(endpoint.Probes);
        return new WriteHealth(
            endpoint.Traits.IsUsable,
            failures.Length == 0 ? endpoint.State.Label() : $"{endpoint.State.Label()}: {failures}");
    }

    private static string Reason(Round round) =>
        round.Probes.Last(ProbeOperation.Put) is { Succeeded: false } put ? Wording.LabelledFailure(put)
            : "no endpoint has acknowledged a write recently";
}
