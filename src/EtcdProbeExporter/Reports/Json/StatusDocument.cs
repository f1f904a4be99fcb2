using System.ComponentModel;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Reports.Json;

/// <summary>
/// The JSON output of <c>check -o json</c> and <c>/api/v1/status</c>. Properties are serialized in declaration order and read directly from
/// the cluster report. <c>docs/status.schema.json</c> is generated from these types and their descriptions. Durations are in seconds.
/// Unknown values are null, never omitted.
/// </summary>
internal sealed class StatusDocument
{
    // "<" and non-ASCII characters are not escaped, because the document is served as application/json and never embedded in HTML.
    private static readonly StatusJsonContext RelaxedJsonContext =
        new(new JsonSerializerOptions(StatusJsonContext.Default.Options) { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping });

    /// <param name="getOpenIncident">Returns a cluster's open incident, possibly from a remote exporter, or null if none is known.</param>
    /// <param name="exporter">The address of the exporter that serves the runbooks, or null if it is unknown.</param>
    internal StatusDocument(
        IEnumerable<ClusterReport> reports, Func<ClusterReport, OpenIncidentDocument?> getOpenIncident, Uri? exporter = null) =>
        Clusters = [.. reports.Select(report => new ClusterDocument(report, getOpenIncident(report), exporter))];

    [Description("True if all clusters are healthy.")]
    public bool Healthy => Clusters.All(cluster => cluster.Healthy);

    [Description("The clusters, in configuration order.")]
    public IReadOnlyList<ClusterDocument> Clusters { get; }

    public override string ToString() => JsonSerializer.Serialize(this, RelaxedJsonContext.StatusDocument);

    /// <summary>Streams the document, which can reach a megabyte for a large fleet.</summary>
    public void Write(Stream output) => JsonSerializer.Serialize(output, this, RelaxedJsonContext.StatusDocument);
}

[Description("A blocking issue or an advisory for an upgrade.")]
internal sealed record UpgradePointDocument(
    [property: Description("The issue, its reason and the recommended action. Human-readable; the wording may change.")] string Text,
    [property: Description("Reference to the etcd source of this information. Null if the issue is derived from the members' status.")]
    string? Source);

internal sealed record LeaderDocument(
    [property: Description("Member ID of the leader in hexadecimal.")] EtcdId MemberId,
    [property: Description("Member name of the leader. Empty if unknown.")] string Name,
    [property: Description("Endpoint of the leader. Empty if the leader is not probed or does not respond.")] string Endpoint,
    [property: Description("Time when this exporter first saw a quorum agree on this leader (RFC 3339).")] DateTimeOffset? Since);

internal sealed record SplitBrainDocument(
    [property: Description("Split-brain state: none, stale_leader, suspected or confirmed.")] string Verdict,
    [property: Description("Human-readable evidence for the state. Empty if the state is none.")] string Evidence);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower, WriteIndented = true, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(RemoteStatus))]
[JsonSerializable(typeof(StatusDocument))]
internal sealed partial class StatusJsonContext : JsonSerializerContext;
