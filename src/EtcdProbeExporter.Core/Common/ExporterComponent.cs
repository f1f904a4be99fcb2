using System.Text.Json.Serialization;

namespace EtcdProbeExporter.Common;

/// <summary>
/// The component in which an unexpected exception was caught. Each member is a public value of the <c>where</c> label.
/// </summary>
internal enum ExporterComponent
{
    /// <summary>
    /// One tick of a put, get, get_local or status probe (of an endpoint or of the cluster), or of the member list probe.
    /// </summary>
    Probe,

    /// <summary>The watch on an endpoint, or the check for an event that it should deliver.</summary>
    Watch,

    /// <summary>The evaluation of the cluster state.</summary>
    [JsonStringEnumMemberName("round")]
    Evaluation,

    /// <summary>Connection management, such as connection rotation and credential reloads.</summary>
    [JsonStringEnumMemberName("link")]
    Connection,

    /// <summary>Member list discovery.</summary>
    Discovery,

    /// <summary>The comparison of the members' hashes.</summary>
    Hash,

    /// <summary>A fetch of a member's own metrics, for example to diagnose a stall.</summary>
    [JsonStringEnumMemberName("witness")]
    MemberMetrics,

    /// <summary>The listing of backup files.</summary>
    Backup,

    /// <summary>A scrape of <c>/metrics</c>.</summary>
    Scrape,

    /// <summary>Any other HTTP request.</summary>
    [JsonStringEnumMemberName("page")]
    HttpRequest,

    /// <summary>A configuration reload.</summary>
    Reload,

    /// <summary>Updates of the history and writes to the journal.</summary>
    History,
}
