using System.ComponentModel;
using System.Text.Json.Serialization;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// One thing that happened: a line of the timeline, of the journal and of <c>/api/v1/events</c>, all in this one shape.
/// </summary>
[Description("One thing that happened.")]
internal sealed record TimelineEvent
{
    [Description("RFC 3339; when the exporter saw it")]
    public required DateTimeOffset At { get; init; }

    [Description("name of the cluster; null: the exporter itself")]
    public required string? Cluster { get; init; }

    [Description("what changed: state (of an endpoint), writable, leader, term, verdict (on who leads), alarm, membership, violation, "
        + "restore, certificate, configuration or exporter")]
    public required EventKind Kind { get; init; }

    [Description("host:port; null: the cluster as a whole")]
    public string? Endpoint { get; init; }

    [Description("of a state, the label of the one before; of a leader, the name of the one before; else null")]
    public string? Before { get; init; }

    [Description("the same of what is so since; of a state, equal to before where only the place of a hang has become known")]
    public string? After { get; init; }

    [Description("where nothing is known of the time before, because the exporter did not run or stood still: since when; else absent")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? NothingKnownSince { get; init; }

    [Description("a sentence with its evidence, for people: not stable")]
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
