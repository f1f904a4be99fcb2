using System.ComponentModel;

namespace EtcdProbeExporter.Incidents;

/// <summary>The response of <c>/api/v1/events</c>.</summary>
internal sealed record EventsDocument
{
    [Description("Events, oldest first.")]
    public required IReadOnlyList<TimelineEvent> Events { get; init; }
}
