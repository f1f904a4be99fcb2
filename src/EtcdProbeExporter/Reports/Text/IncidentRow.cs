using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Incidents.Tracking;

namespace EtcdProbeExporter.Reports.Text;

/// <summary>A fault or an outage of an incident. The chart, the list below it and the report all show these rows.</summary>
/// <param name="Until">The end of the row, or the time until which an ongoing one has been observed.</param>
/// <param name="Fault">The fault, or null for a period without writes.</param>
internal sealed record IncidentRow(DateTimeOffset Since, DateTimeOffset Until, string Period, string Text, Fault? Fault)
{
    /// <summary>The evidence that was recorded with the first row of a cause, as a sentence to append. Empty for the other rows.</summary>
    public string Evidence { get; private init; } = "";

    public RowKind Kind => Fault switch
    {
        null or { IsGatewayOutage: true } or { Definition.StopsWrites: true } => RowKind.Failing,
        { Definition: { IsDegradation: true } or { Symptom: SymptomKind.Slowness } } => RowKind.Slow,
        { Definition.Kind: not CauseKind.JsonGateway } when EndpointStateTraits.FailsWritesIn(Fault.State) => RowKind.Failing,
        _ => RowKind.Other,
    };

    /// <summary>Returns the rows in the order in which they began.</summary>
    public static List<IncidentRow> Create(Incident incident, Func<DateTimeOffset, string> formatTime)
    {
        var rows = incident.Outages?.Select(o => CreateRow(o.Since, o.Until, o.EndNotObserved, Describe(o), fault: null)).ToList() ?? [];
        var causes = new HashSet<string?>(StringComparer.Ordinal);
        foreach (var fault in incident.Faults.Where(fault => IsListed(fault, incident)))
        {
            var row = CreateRow(fault.Since, fault.Until, fault.EndNotObserved, IncidentHeadline.Summarize(fault, incident), fault);
            if (fault is { IsInQuietPeriod: true, LastSymptomAt: { } last })
            {
                row = row with { Until = last, Period = $"{row.Period}, last at {formatTime(last)}" };
            }

            var hasEvidence = fault is { IsQuoted: false, IsGatewayOutage: false } && causes.Add(fault.Cause);
            rows.Add(hasEvidence ? row with { Evidence = $". Reported: {fault.Text}" } : row);
        }

        return [.. rows.OrderBy(row => row.Since)];

        IncidentRow CreateRow(DateTimeOffset since, DateTimeOffset? until, bool isEndUnobserved, string text, Fault? fault)
        {
            var orLater = isEndUnobserved ? " or later" : "";
            var period = until is { } end ? $"{formatTime(since)} to {formatTime(end)}{orLater}" : $"since {formatTime(since)}";
            return new(since, until ?? incident.KnownUntil, period, text, fault);
        }
    }

    /// <summary>A consequence for the whole cluster repeats other rows, unless it is the only sign that writes stopped.</summary>
    private static bool IsListed(Fault fault, Incident incident) =>
        fault is not { Endpoint: null, Definition.Specificity: Specificity.Consequence }
        || fault == incident.Cause
        || (fault.Definition.StopsWrites && incident.Outages is null or []);

    private static string Describe(Outage outage) =>
        $"No endpoint acknowledged writes for {IncidentDuration.FormatSeconds(outage.Seconds)}"
        + (outage.QuorumLost ? " (quorum lost)" : " (no loss of quorum observed)");
}

/// <summary>How a row affected requests. Where rows overlap, the chart draws the later kind on top.</summary>
internal enum RowKind
{
    Other,
    Slow,
    Failing,
}
