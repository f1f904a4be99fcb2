using System.ComponentModel;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Views;

/// <summary>
/// The JSON output of <c>check -o json</c> and <c>/api/v1/status</c>. Properties are serialized in declaration order and read directly from
/// the cluster state. <c>docs/status.schema.json</c> is generated from these types and their descriptions. Durations are in seconds.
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
        IEnumerable<ClusterState> states, Func<ClusterState, OpenIncidentDocument?> getOpenIncident, Uri? exporter = null) =>
        Clusters = [.. states.Select(state => new ClusterDocument(state, getOpenIncident(state), exporter))];

    [Description("True if all clusters are healthy.")]
    public bool Healthy => Clusters.All(cluster => cluster.Healthy);

    [Description("The clusters, in configuration order.")]
    public IReadOnlyList<ClusterDocument> Clusters { get; }

    public override string ToString() => JsonSerializer.Serialize(this, RelaxedJsonContext.StatusDocument);

    /// <summary>Streams the document, which can reach a megabyte for a large fleet.</summary>
    public Task WriteAsync(Stream output, CancellationToken cancellationToken) =>
        JsonSerializer.SerializeAsync(output, this, RelaxedJsonContext.StatusDocument, cancellationToken);
}

/// <summary>The part of an exporter's status document that <c>check --exporter</c> reads. The property names are JSON fields.</summary>
internal sealed record RemoteStatus(IReadOnlyList<RemoteStatus.Cluster> Clusters)
{
    /// <summary>
    /// Finds the entry for a locally probed cluster, even if the exporter uses a different name. Returns null if there is no match or the
    /// match is ambiguous. Neither IDs nor addresses are unique: clusters bootstrapped from the same file share an ID, and every host may
    /// reach its member at <c>localhost:2379</c>.
    /// </summary>
    public Cluster? FindCluster(ClusterState state)
    {
        var candidates =
            Clusters.Where(c => c.ClusterId is { } id && state.View.MainClusterId is { } localId ? id.Value == localId : SharesEndpoint(c))
            .ToList();
        return candidates.Count == 1 ? candidates[0] : candidates.Find(SharesEndpoint) ?? candidates.Find(c => c.Name == state.Name);

        bool SharesEndpoint(Cluster cluster) => cluster.Endpoints.Any(e => state.FindEndpoint(e.Endpoint) is not null);
    }

    internal sealed record Cluster(
        string Name, EtcdId? ClusterId, IReadOnlyList<RemoteEndpoint> Endpoints, OpenIncidentDocument? Incident = null);

    internal sealed record RemoteEndpoint(string Endpoint);
}

[Description("Status of one configured cluster.")]
internal sealed class ClusterDocument
{
    private readonly ClusterState _state;
    private readonly OpenIncidentDocument? _incident;
    private readonly Uri? _exporter;

    internal ClusterDocument(ClusterState state, OpenIncidentDocument? incident, Uri? exporter) =>
        (_state, _incident, _exporter) = (state, incident, exporter);

    [Description("Cluster name, as in the etcd_cluster metric label.")]
    public string Name => _state.Name;

    [Description("Time of the evaluation (RFC 3339).")]
    public DateTimeOffset TakenAt => _state.TakenAt;

    [Description("True if there are no critical or warning findings.")]
    public bool Healthy => _state.IsHealthy;

    [Description(
        "True if a write was acknowledged within the last probe interval plus timeout. Null if unknown, for example when probe "
        + "writes are disabled.")]
    public bool? Writable => _state.Probes.IsWritable;

    [Description("Cluster ID in hexadecimal. Null if unknown.")]
    public EtcdId? ClusterId => EtcdId.FromNullable(_state.View.MainClusterId);

    [Description("The leader that a quorum of members agrees on. Null if there is none.")]
    public LeaderDocument? Leader =>
        _state.View.Leader is { } leader ? new(new(leader.MemberId), leader.MemberName, leader.Endpoint, _state.LeaderSince) : null;

    [Description("Highest raft term reported by any member. Null if no member responds.")]
    public ulong? RaftTerm => _state.View.MaxTerm;

    [Description("Number of voting members. Null until a member list is known.")]
    public int? Voters => _state.View.Voters?.Count;

    [Description("Number of learners. Null until a member list is known.")]
    public int? Learners => _state.View.LearnerCount;

    [Description("Number of voting members whose endpoint is healthy. Null until a member list is known.")]
    public int? HealthyVoters => _state.View.HealthyVoterCount;

    [Description("Number of voting members that respond, even if only with an error. Null until a member list is known.")]
    public int? AnsweringVoters => _state.View.RespondingVoterCount;

    [Description("Number of voting members required to commit a write. Null until a member list is known.")]
    public int? QuorumSize => _state.View.QuorumSize;

    [Description(
        "Number of additional voting members that can fail without loss of quorum. Negative if quorum is lost. Null if unknown, for "
        + "example when a voting member is not probed.")]
    public int? FailureTolerance => _state.View.FailureTolerance;

    [Description("Debounced result of split-brain detection.")]
    public SplitBrainDocument SplitBrain => new(_state.SplitBrain.State.Label(), _state.SplitBrain.Evidence);

    [Description("Latest cluster probe results, keyed by operation: put, get. Only probed operations are present.")]
    public IReadOnlyDictionary<string, OperationDocument> Operations => OperationDocument.ToDictionary(_state.Probes.Operations);

    [Description("The endpoints, in configuration order, followed by discovered endpoints.")]
    public IReadOnlyList<EndpointDocument> Endpoints => [.. _state.Endpoints.Select(e => new EndpointDocument(e, _state.View))];

    [Description("The findings, most severe first.")]
    public IReadOnlyList<FindingDocument> Findings => [.. _state.Findings.Select(finding => new FindingDocument(finding, _exporter))];

    [Description(
        "The open incident, as tracked by a running exporter. Null if there is none, or if the check subcommand has no incident "
        + "information.")]
    public OpenIncidentDocument? Incident => _incident;

    [Description("The most urgent recommended action. Null if no action is needed.")]
    public FirstStepDocument? FirstStep => _state.FirstStep is { } step ? new(step) : null;

    [Description("Result of the upgrade check. Null unless requested with check --upgrade-to.")]
    public UpgradeDocument? Upgrade => _state.Upgrade is { } plan ? new(plan) : null;
}

[Description("The most urgent recommended action, in machine-readable and human-readable form.")]
internal sealed class FirstStepDocument
{
    private readonly FirstStep _step;

    internal FirstStepDocument(FirstStep step) => _step = step;

    [Description(
        "The action: start, restart, open (restore connectivity), repair, renew, correct (fix a setting or credential), free "
        + "(reclaim space), disarm, replace, stop, relieve (reduce load), wait (the condition resolves on its own) or look "
        + "(investigate before acting).")]
    public string Verb => _step.Action.Label();

    [Description(
        "The target of the action: member, log_reader (the process that reads the member's log output), way (the network path from "
        + "clients to the endpoint), network (between this member and its peers), names (DNS), certificate (the endpoint's server "
        + "certificate), peer_certificate, client_certificate (the exporter's), configuration (the exporter's), credentials (the "
        + "exporter's), space (in the database), alarm or disk. Empty if the action is wait or look.")]
    public string What => _step.Target == RemediationTarget.Nothing ? "" : _step.Target.Label();

    [Description("The affected endpoint as host:port. Null if the action applies to the whole cluster.")]
    public string? Endpoint => _step.Endpoint;

    [Description("Name of the member at the endpoint. Empty if the name is unknown or not unique.")]
    public string Member => _step.Member;

    [Description("The node that the member runs on, if known.")]
    public string Node => _step.Node;

    [Description("Endpoints to apply the action to, one at a time in this order. If empty, the endpoint field is the only target.")]
    public IReadOnlyList<string> Order => _step.EndpointOrder;

    [Description("The action as a sentence. Human-readable; the wording may change.")]
    public string Text => _step.Text;

    [Description("Name of the corresponding alert and its runbook.")]
    public string Runbook => _step.Cause.Alert.Name;

    [Description(
        "The problem that the action addresses: a value of the cause label of etcd_probe_endpoint_cause_info, or a cluster-level "
        + "cause.")]
    public string Cause => _step.Cause.Name;
}

[Description("Result of the etcd upgrade check.")]
internal sealed class UpgradeDocument
{
    private readonly UpgradePlan _plan;

    internal UpgradeDocument(UpgradePlan plan) => _plan = plan;

    [Description("The requested etcd version.")]
    public string Target => _plan.Target.ToString();

    [Description("True if nothing blocks the upgrade.")]
    public bool Ready => _plan.IsReady;

    [Description("Summary of the result. Human-readable; the wording may change.")]
    public string Sentence => _plan.Summary;

    [Description("The version to install next: the requested version, or the earliest recommended patch release.")]
    public string Install => _plan.ReleaseToInstall.ToString();

    [Description("Names of the members that need the upgrade, in upgrade order.")]
    public IReadOnlyList<string> Order => _plan.MemberOrder;

    [Description("URL of etcd's upgrade guide or changelog for this upgrade.")]
    public string Guide => _plan.GuideUrl;

    [Description("Blocking issues that must be resolved before the upgrade.")]
    public IReadOnlyList<UpgradePointDocument> First => GetAdvice(blocking: true);

    [Description("Advisories to review. They do not block the upgrade.")]
    public IReadOnlyList<UpgradePointDocument> Looks => GetAdvice(blocking: false);

    private List<UpgradePointDocument> GetAdvice(bool blocking) =>
        [.. _plan.Advice.Where(advice => advice.IsBlocker == blocking)
            .Select(advice => new UpgradePointDocument(advice.Text, advice.Source))];
}

[Description("A blocking issue or an advisory for an upgrade.")]
internal sealed record UpgradePointDocument(
    [property: Description("The issue, its reason and the recommended action. Human-readable; the wording may change.")] string Text,
    [property: Description("Reference to the etcd source of this information. Null if the issue is derived from the members' status.")]
    string? Source);

[Description("Summary of an open incident.")]
internal sealed record OpenIncidentDocument(
    [property: Description("Incident ID. /api/v1/incidents has the full record under the same ID.")] string Id,
    [property: Description("Time when the first request that failed because of the incident was sent (RFC 3339).")] DateTimeOffset Began,
    [property: Description("Duration of the incident so far, in seconds.")] double DurationSeconds,
    [property: Description("Summary of the failure and its impact. Human-readable; the wording may change.")] string Sentence)
{
    public static OpenIncidentDocument? FromIncident(Incident? incident) =>
        incident is null ? null : new(incident.Id, incident.Began, incident.DurationSeconds, incident.Sentence);
}

internal sealed record LeaderDocument(
    [property: Description("Member ID of the leader in hexadecimal.")] EtcdId MemberId,
    [property: Description("Member name of the leader. Empty if unknown.")] string Name,
    [property: Description("Endpoint of the leader. Empty if the leader is not probed or does not respond.")] string Endpoint,
    [property: Description("Time when this exporter first saw a quorum agree on this leader (RFC 3339).")] DateTimeOffset? Since);

internal sealed record SplitBrainDocument(
    [property: Description("Split-brain state: none, stale_leader, suspected or confirmed.")] string Verdict,
    [property: Description("Human-readable evidence for the state. Empty if the state is none.")] string Evidence);

[Description("Status of one endpoint. Values that the member does not currently report are null.")]
internal sealed class EndpointDocument
{
    private readonly EndpointHealth _endpoint;
    private readonly ClusterView _view;

    internal EndpointDocument(EndpointHealth endpoint, ClusterView view) => (_endpoint, _view) = (endpoint, view);

    [Description("The endpoint as host:port, as in the etcd_endpoint metric label.")]
    public string Endpoint => _endpoint.Label;

    [Description("Origin of the endpoint: configured, or discovered from the member list.")]
    public string Source => _endpoint.Probes.Source.Label();

    [Description("Type of server, as in the kind label of etcd_probe_endpoint_info. Null until the endpoint first responds.")]
    public string? Kind => _endpoint.Probes.Kind?.Label();

    [Description("Endpoint state, as in the state label of etcd_probe_endpoint_state.")]
    public string State => _endpoint.State.Label();

    [Description("Time when this exporter saw the endpoint enter its current state (RFC 3339).")]
    public DateTimeOffset StateSince => _endpoint.Since;

    [Description(
        "Stall location if the member is write_stalled, apply_stalled or defragmenting, otherwise null: log (the WAL), apply, "
        + "defragmentation, database, disk, backend or unclear. See the where label of etcd_probe_endpoint_stall_info.")]
    public string? Stall => _endpoint.Stall?.Label();

    [Description("Member name. Empty if unknown.")]
    public string Name => DisplayFormat.GetMemberName(_endpoint.Probes, _view);

    [Description("ID of the member that last responded at this endpoint, in hexadecimal as in etcd's log output.")]
    public EtcdId? MemberId => EtcdId.FromNullable(Status?.MemberId ?? _endpoint.Probes.LastMemberId);

    [Description("The member's etcd version.")]
    public string? Version => Status?.Version;

    [Description("Size of the backend database file in bytes.")]
    public long? DbSizeBytes => Status?.DbSize;

    [Description("Bytes logically in use in the backend database file.")]
    public long? DbSizeInUseBytes => Status?.DbSizeInUse;

    [Description("Backend quota in bytes, at which the member raises the NOSPACE alarm. Null before etcd 3.6.")]
    public long? DbQuotaBytes => Status?.DbSizeQuota;

    [Description("Storage version of the database file. Null before etcd 3.6.")]
    public string? StorageVersion => Status?.StorageVersion;

    [Description("Target version of the downgrade in progress. Null if there is none.")]
    public string? DowngradeTarget => Status?.DowngradeTarget;

    [Description("True if the member reports itself as the leader.")]
    public bool? IsLeader => Status?.ClaimsLeadership;

    [Description("True if the member is a learner (a non-voting member).")]
    public bool? IsLearner => Status?.IsLearner;

    [Description("Raft term of the last entry that the member applied.")]
    public ulong? RaftTerm => Status?.Term;

    [Description("Raft commit index reported by the member.")]
    public ulong? RaftIndex => Status?.RaftIndex;

    [Description("Index of the last raft entry that the member applied.")]
    public ulong? RaftAppliedIndex => Status?.RaftAppliedIndex;

    [Description("Current revision of the member's key-value store.")]
    public long? Revision => Status?.Revision;

    [Description("Errors listed in the member's Status response.")]
    public IReadOnlyList<string> Errors => Status?.Errors ?? [];

    [Description(
        "Latest probe results, keyed by operation: put, get, get_local, status, watch, lease. Only probed operations are present.")]
    public IReadOnlyDictionary<string, OperationDocument> Operations => OperationDocument.ToDictionary(_endpoint.Probes.AllOperations);

    private MemberStatus? Status => _endpoint.Probes.Status;
}

[Description("Latest probe result of one operation.")]
internal sealed class OperationDocument
{
    private readonly OperationSnapshot _operation;

    internal OperationDocument(OperationSnapshot operation) => _operation = operation;

    [Description("True if the last probe succeeded. Null before the first result.")]
    public bool? Success => _operation.Last?.Succeeded;

    [Description(
        "Duration of the last probe in seconds, from handing the request to the connection until completion. Null before the first "
        + "result.")]
    public double? DurationSeconds => _operation.Last is { } last ? Math.Round(last.Duration.TotalSeconds, 6) : null;

    [Description("Failure reason, as in the reason metric label. Null unless the last probe failed.")]
    public string? Reason => _operation.Last?.Failure?.Label();

    [Description("Human-readable description of the failure. Null unless the last probe failed.")]
    public string? Detail => _operation.Last is { Succeeded: false } failed ? failed.Detail : null;

    [Description("Time when the last probe completed (RFC 3339). Null before the first result.")]
    public DateTimeOffset? EndedAt => _operation.Last?.EndedAtUtc;

    [Description("Time of the last successful probe (RFC 3339). Null if no probe has succeeded since startup.")]
    public DateTimeOffset? LastSuccessAt => _operation.LastSuccessAtUtc;

    [Description("Age of the running probe in seconds, or 0 if no probe is running.")]
    public double InFlightSeconds => Math.Round(_operation.InFlightDuration.TotalSeconds, 3);

    public static Dictionary<string, OperationDocument> ToDictionary(IEnumerable<OperationSnapshot> operations) =>
        operations.ToDictionary(operation => operation.Operation.Label(), operation => new OperationDocument(operation));
}

[Description("A problem or notable condition in the cluster.")]
internal sealed class FindingDocument
{
    private readonly Finding _finding;
    private readonly Uri? _exporter;

    internal FindingDocument(Finding finding, Uri? exporter) => (_finding, _exporter) = (finding, exporter);

    [Description("Severity: critical, warning or info. A critical or warning finding makes the cluster unhealthy.")]
    public string Level => _finding.Level.Label();

    [Description("The affected endpoint. Null if the finding applies to the whole cluster.")]
    public string? Endpoint => _finding.Endpoint;

    [Description("The finding and its evidence. Human-readable; the wording may change.")]
    public string Text => _finding.Text;

    [Description("The recommended first step, or empty if no action is needed. Human-readable; the wording may change.")]
    public string DoNow => _finding.StepText;

    [Description("Name of the corresponding alert and its runbook.")]
    public string Runbook => _finding.Runbook;

    [Description(
        "URL of the runbook on the exporter. If the exporter's address is not known, as in the check subcommand, this is the "
        + "command that prints the runbook instead: etcd-probe-exporter runbook NAME.")]
    public string RunbookUrl => _finding.GetRunbookUrl(_exporter).ToString();
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower, WriteIndented = true, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(RemoteStatus))]
[JsonSerializable(typeof(StatusDocument))]
internal sealed partial class StatusJsonContext : JsonSerializerContext;
