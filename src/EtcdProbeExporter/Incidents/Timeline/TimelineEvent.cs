using System.ComponentModel;
using System.Text.Json.Serialization;

namespace EtcdProbeExporter.Incidents.Timeline;

/// <summary>
/// An event in the timeline. This record is also written to the journal and served by <c>/api/v1/events</c>, so its property names are
/// public.
/// </summary>
[Description("A timeline event.")]
internal sealed record TimelineEvent
{
    [Description("When the exporter observed the event (RFC 3339).")]
    public required DateTimeOffset At { get; init; }

    [Description("Name of the cluster. Null for an event about the exporter itself.")]
    public required string? Cluster { get; init; }

    [Description("What changed: state (of an endpoint), writable, leader, term, verdict (split-brain status), alarm, membership, violation, restore, certificate, configuration or exporter.")]
    public required EventKind Kind { get; init; }

    [Description("The endpoint as host:port. Null for a cluster-wide event.")]
    public string? Endpoint { get; init; }

    [Description("The previous value: a label for state, writable and verdict events, a member name for leader events, or quorum or no_quorum for a membership event about the quorum. Otherwise null.")]
    public string? Before { get; init; }

    [Description("The new value. In a state event, it equals before if only the stall location or the JSON gateway has changed.")]
    public string? After { get; init; }

    [Description("Start of the gap in the data before this event, during which the exporter was stopped or paused. Otherwise absent.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? NothingKnownSince { get; init; }

    [Description("Human-readable description with evidence. The wording is not stable.")]
    public required string Text { get; init; }
}
