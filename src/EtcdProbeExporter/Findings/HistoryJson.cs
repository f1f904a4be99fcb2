using System.ComponentModel;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace EtcdProbeExporter.Findings;

/// <summary>What <c>/api/v1/incidents</c> answers.</summary>
internal sealed record IncidentsDocument
{
    [Description("Incidents in the order in which they began. An open incident has no end time.")]
    public required IReadOnlyList<Incident> Incidents { get; init; }
}

/// <summary>What <c>/api/v1/events</c> answers.</summary>
internal sealed record EventsDocument
{
    [Description("Events, oldest first.")]
    public required IReadOnlyList<TimelineEvent> Events { get; init; }
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(JournalLine))]
[JsonSerializable(typeof(IncidentsDocument))]
[JsonSerializable(typeof(EventsDocument))]
internal sealed partial class HistoryJsonContext : JsonSerializerContext;

internal static class HistoryJson
{
    // "<" and what is not ASCII stay as they are: none of it is put into HTML.
    private static readonly JsonSerializerOptions Readable =
        new(HistoryJsonContext.Default.Options) { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>One line each.</summary>
    public static HistoryJsonContext Compact { get; } = new(new JsonSerializerOptions(Readable));

    /// <summary>The same without what follows from the rest, such as the sentence of an incident.</summary>
    public static HistoryJsonContext Stored { get; } = new(new JsonSerializerOptions(Readable) { IgnoreReadOnlyProperties = true });

    public static HistoryJsonContext Indented { get; } = new(new JsonSerializerOptions(Readable) { WriteIndented = true });
}
