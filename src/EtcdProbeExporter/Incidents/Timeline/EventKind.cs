using System.Text.Json.Serialization;

namespace EtcdProbeExporter.Incidents.Timeline;

/// <summary>The kind of change that a timeline event records.</summary>
/// <remarks>Format 1 cannot gain a kind: a release that does not know it skips the line, which can be a closed incident.</remarks>
[JsonConverter(typeof(JsonStringEnumConverter<EventKind>))]
internal enum EventKind
{
    /// <summary>The state of an endpoint changed, or its JSON gateway became a problem or works again.</summary>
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
    SplitBrain,

    [JsonStringEnumMemberName("alarm")]
    Alarm,

    /// <summary>The member list or the set of probed endpoints changed, or quorum was lost or regained.</summary>
    [JsonStringEnumMemberName("membership")]
    Membership,

    /// <summary>A consistency guarantee was violated.</summary>
    [JsonStringEnumMemberName("violation")]
    Violation,

    /// <summary>The cluster was rolled back or restored, or the endpoints now point to a different cluster.</summary>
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

    /// <summary>Occurs only in stored journals. A change of an endpoint's JSON gateway is recorded as <see cref="State"/>.</summary>
    [JsonStringEnumMemberName("json_gateway")]
    JsonGateway,
}
