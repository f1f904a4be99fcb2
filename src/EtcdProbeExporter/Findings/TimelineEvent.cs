using System.ComponentModel;
using System.Text.Json.Serialization;

namespace EtcdProbeExporter.Findings;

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

/// <summary>The kind of change that a timeline event records.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<EventKind>))]
internal enum EventKind
{
    /// <summary>The state of an endpoint changed.</summary>
    [JsonStringEnumMemberName("state")]
    State,

    /// <summary>The cluster became writable or stopped being writable.</summary>
    [JsonStringEnumMemberName("writable")]
    Writable,

    [JsonStringEnumMemberName("leader")]
    Leader,

    /// <summary>The term increased, but the leader stayed the same.</summary>
    [JsonStringEnumMemberName("term")]
    Term,

    /// <summary>The split-brain status changed, for example because a stale leader was detected.</summary>
    [JsonStringEnumMemberName("verdict")]
    Verdict,

    [JsonStringEnumMemberName("alarm")]
    Alarm,

    /// <summary>The member list or the set of probed endpoints changed.</summary>
    [JsonStringEnumMemberName("membership")]
    Membership,

    /// <summary>A consistency guarantee was violated.</summary>
    [JsonStringEnumMemberName("violation")]
    Violation,

    /// <summary>The cluster was restored from a snapshot, or the endpoints now point to a different cluster.</summary>
    [JsonStringEnumMemberName("restore")]
    Restore,

    [JsonStringEnumMemberName("certificate")]
    Certificate,

    /// <summary>The configuration was loaded or rejected, or a file that it refers to is unusable.</summary>
    [JsonStringEnumMemberName("configuration")]
    Configuration,

    /// <summary>The exporter started, stopped or was paused, or the system clock was set.</summary>
    [JsonStringEnumMemberName("exporter")]
    Exporter,
}
