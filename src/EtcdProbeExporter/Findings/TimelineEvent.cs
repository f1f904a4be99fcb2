using System.ComponentModel;
using System.Text.Json.Serialization;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// One thing that happened: a line of the timeline, of the journal and of <c>/api/v1/events</c>, all in this one shape.
/// </summary>
[Description("A timeline event.")]
internal sealed record TimelineEvent
{
    [Description("When the exporter observed the event (RFC 3339).")]
    public required DateTimeOffset At { get; init; }

    [Description("Name of the cluster. Null for an event about the exporter itself.")]
    public required string? Cluster { get; init; }

    [Description("What changed: state (of an endpoint), writable, leader, term, verdict (split-brain status), alarm, membership, "
        + "violation, restore, certificate, configuration or exporter.")]
    public required EventKind Kind { get; init; }

    [Description("The endpoint as host:port. Null for a cluster-wide event.")]
    public string? Endpoint { get; init; }

    [Description("The previous value: a label for state, writable and verdict events, or a member name for leader events. Otherwise null.")]
    public string? Before { get; init; }

    [Description("The new value. In a state event, it equals before if only the stall location has become known.")]
    public string? After { get; init; }

    [Description("Start of the gap in the data before this event, during which the exporter was stopped or paused. Otherwise absent.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? NothingKnownSince { get; init; }

    [Description("Human-readable description with evidence. The wording is not stable.")]
    public required string Text { get; init; }
}

/// <summary>What an event is about.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<EventKind>))]
internal enum EventKind
{
    /// <summary>Of an endpoint.</summary>
    [JsonStringEnumMemberName("state")]
    State,

    /// <summary>Whether any endpoint acknowledges writes.</summary>
    [JsonStringEnumMemberName("writable")]
    Writable,

    [JsonStringEnumMemberName("leader")]
    Leader,

    /// <summary>It rose and the leader stayed: an election that changed nothing.</summary>
    [JsonStringEnumMemberName("term")]
    Term,

    /// <summary>On who leads: stale leader, split brain.</summary>
    [JsonStringEnumMemberName("verdict")]
    Verdict,

    [JsonStringEnumMemberName("alarm")]
    Alarm,

    /// <summary>Of the member list, and of what is probed because of it.</summary>
    [JsonStringEnumMemberName("membership")]
    Membership,

    /// <summary>A consistency guarantee that was violated.</summary>
    [JsonStringEnumMemberName("violation")]
    Violation,

    /// <summary>From a snapshot; or another cluster is behind the endpoints.</summary>
    [JsonStringEnumMemberName("restore")]
    Restore,

    [JsonStringEnumMemberName("certificate")]
    Certificate,

    /// <summary>Loaded, refused, or a file that it names cannot be used.</summary>
    [JsonStringEnumMemberName("configuration")]
    Configuration,

    /// <summary>Started, stopped, stood still.</summary>
    [JsonStringEnumMemberName("exporter")]
    Exporter,
}
