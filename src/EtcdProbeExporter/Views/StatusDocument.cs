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
/// What <c>check -o json</c> and <c>/api/v1/status</c> write, in the order in which it is written: each field reads the round itself.
/// <c>docs/status.schema.json</c> is made from these types and their descriptions. Durations are seconds; what is not known is null, never
/// missing.
/// </summary>
internal sealed class StatusDocument
{
    // "<" and what is not ASCII stay as they are: the document is served as application/json and never put into HTML.
    private static readonly StatusJsonContext Readable =
        new(new JsonSerializerOptions(StatusJsonContext.Default.Options) { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping });

    /// <param name="incidentOf">The incident that goes on, which an exporter elsewhere may know; null: none does, or nobody knows.</param>
    /// <param name="exporter">The address under which the exporter serves its runbooks; null: it is not known, or there is none.</param>
    internal StatusDocument(IEnumerable<Round> rounds, Func<Round, OpenIncidentDocument?> incidentOf, Uri? exporter = null) =>
        Clusters = [.. rounds.Select(round => new ClusterDocument(round, incidentOf(round), exporter))];

    [Description("every cluster is")]
    public bool Healthy => Clusters.All(cluster => cluster.Healthy);

    [Description("in the order of the configuration")]
    public IReadOnlyList<ClusterDocument> Clusters { get; }

    public override string ToString() => JsonSerializer.Serialize(this, Readable.StatusDocument);

    /// <summary>Bit by bit: of a large fleet it is a megabyte.</summary>
    public Task WriteAsync(Stream output, CancellationToken cancellationToken) =>
        JsonSerializer.SerializeAsync(output, this, Readable.StatusDocument, cancellationToken);
}

/// <summary>What <c>check --exporter</c> reads of such a document.</summary>
internal sealed record ToldStatus(IReadOnlyList<ToldStatus.Cluster> Clusters)
{
    /// <summary>
    /// The same cluster as one that was looked at from elsewhere, whatever either calls it; null: it is not among these, or that cannot be
    /// told. Two clusters that were set up by the same file have the same id, and the member of each host may be <c>localhost:2379</c>.
    /// </summary>
    public Cluster? Of(Round round)
    {
        var alike = Clusters.Where(c => c.ClusterId is { } id && round.View.MainClusterId is { } known ? id.Value == known : IsShared(c))
            .ToList();
        return alike.Count == 1 ? alike[0] : alike.Find(IsShared) ?? alike.Find(c => c.Name == round.Name);

        bool IsShared(Cluster cluster) => cluster.Endpoints.Any(e => round.Endpoint(e.Endpoint) is not null);
    }

    internal sealed record Cluster(string Name, EtcdId? ClusterId, IReadOnlyList<Probed> Endpoints, OpenIncidentDocument? Incident = null);

    internal sealed record Probed(string Endpoint);
}

[Description("One configured cluster.")]
internal sealed class ClusterDocument
{
    private readonly Round _round;
    private readonly OpenIncidentDocument? _incident;
    private readonly Uri? _exporter;

    internal ClusterDocument(Round round, OpenIncidentDocument? incident, Uri? exporter) =>
        (_round, _incident, _exporter) = (round, incident, exporter);

    [Description("the label etcd_cluster of the metrics")]
    public string Name => _round.Name;

    [Description("RFC 3339")]
    public DateTimeOffset TakenAt => _round.At;

    [Description("no finding is critical or warning")]
    public bool Healthy => _round.IsHealthy;

    [Description("some endpoint acknowledged a write in the last interval and timeout; null when nothing is written")]
    public bool? Writable => _round.Probes.Writable;

    [Description("hexadecimal; null when no member answers")]
    public EtcdId? ClusterId => EtcdId.Of(_round.View.MainClusterId);

    [Description("the member that a quorum names; null when it names none")]
    public LeaderDocument? Leader =>
        _round.View.Leader is { } leader ? new(new(leader.MemberId), leader.MemberName, leader.Endpoint, _round.LeaderSince) : null;

    [Description("the highest term shown by a member")]
    public ulong? RaftTerm => _round.View.MaxTerm;

    [Description("members with a vote; null while no member list is known, like the next five")]
    public int? Voters => _round.View.Voters?.Count;

    [Description("members without")]
    public int? Learners => _round.View.Learners;

    [Description("voters with a healthy endpoint")]
    public int? HealthyVoters => _round.View.HealthyVoters;

    [Description("voters whose process answers anything")]
    public int? AnsweringVoters => _round.View.AnsweringVoters;

    [Description("voters that must agree")]
    public int? QuorumSize => _round.View.QuorumSize;

    [Description("how many more voters may fail before writes stop; negative: they have stopped; null when a voter is not probed")]
    public int? FailureTolerance => _round.View.FailureTolerance;

    [Description("the debounced verdict")]
    public SplitBrainDocument SplitBrain => new(_round.SplitBrain.State.Label(), _round.SplitBrain.Evidence);

    [Description("By name of the operation: put, get, get_local, status, watch; those that are probed.")]
    public IReadOnlyDictionary<string, OperationDocument> Operations => OperationDocument.ByName(_round.Probes.Operations);

    [Description("in the order of the configuration, discovered ones last")]
    public IReadOnlyList<EndpointDocument> Endpoints => [.. _round.Endpoints.Select(e => new EndpointDocument(e, _round.View))];

    [Description("the worst first")]
    public IReadOnlyList<FindingDocument> Findings => [.. _round.Findings.Select(finding => new FindingDocument(finding, _exporter))];

    [Description("what is wrong and since when, by an exporter that has been watching; null: nothing, or check does not know")]
    public OpenIncidentDocument? Incident => _incident;

    [Description("what to do before anything else; null: nothing asks for action")]
    public FirstStepDocument? FirstStep => _round.FirstStep is { } step ? new(step) : null;

    [Description("what stands in the way of upgrading etcd, by check --upgrade-to; null: that was not asked")]
    public UpgradeDocument? Upgrade => _round.Upgrade is { } plan ? new(plan) : null;
}

[Description("What to do first: a verb with an object, for programs and people.")]
internal sealed class FirstStepDocument
{
    private readonly FirstStep _step;

    internal FirstStepDocument(FirstStep step) => _step = step;

    [Description("start, restart, open, repair, renew, correct, free, disarm, replace, stop, relieve; wait: it ends by itself; look: "
        + "somebody has to look before anything can be done")]
    public string Verb => _step.Verb.Label();

    [Description("member, log_reader, way (from clients to the endpoint), network (between this member and the others), names, "
        + "certificate, peer_certificate, client_certificate (the exporter's), configuration (the exporter's), credentials (the "
        + "exporter's), space, alarm, disk; empty of wait and look")]
    public string What => _step.Object == Thing.Nothing ? "" : _step.Object.Label();

    [Description("host:port; null: it is about the cluster")]
    public string? Endpoint => _step.Endpoint;

    [Description("name of the member there; empty when not known, or when another member has it, too")]
    public string Member => _step.Member;

    [Description("the machine of the member, as far as it is known")]
    public string Node => _step.Node;

    [Description("endpoints to which it is done, one after the other; empty: to the one above")]
    public IReadOnlyList<string> Order => _step.Order;

    [Description("the same in a sentence, for people: not stable")]
    public string Text => _step.Text;

    [Description("name of the alert of the same matter, and of its runbook")]
    public string Runbook => _step.Cause.Alert.Name;

    [Description("what is wrong there: the label cause of etcd_probe_endpoint_cause_info, or what is so of the cluster")]
    public string Cause => _step.Cause.Name;
}

[Description("What stands in the way of upgrading etcd.")]
internal sealed class UpgradeDocument
{
    private readonly UpgradePlan _plan;

    internal UpgradeDocument(UpgradePlan plan) => _plan = plan;

    [Description("the release that was asked for")]
    public string Target => _plan.Target.ToString();

    [Description("nothing must be done first")]
    public bool Ready => _plan.IsReady;

    [Description("the answer in a sentence, for people: not stable")]
    public string Sentence => _plan.Sentence;

    [Description("the release to install next: the one that was asked for, or the first patch release that can be recommended")]
    public string Install => _plan.Install.ToString();

    [Description("the members that need it, by name, in the order in which to upgrade them")]
    public IReadOnlyList<string> Order => _plan.Order;

    [Description("what etcd says of that step")]
    public string Guide => _plan.Guide;

    [Description("what must be done first")]
    public IReadOnlyList<UpgradePointDocument> First => Points(first: true);

    [Description("what deserves a look, and stops no upgrade")]
    public IReadOnlyList<UpgradePointDocument> Looks => Points(first: false);

    private List<UpgradePointDocument> Points(bool first) =>
        [.. _plan.Points.Where(point => point.ComesFirst == first).Select(point => new UpgradePointDocument(point.Text, point.Source))];
}

[Description("Something to do before an upgrade, or to look at.")]
internal sealed record UpgradePointDocument(
    [property: Description("what, why, and what to do, for people: not stable")] string Text,
    [property: Description("where etcd says so; null where it follows from what the members say")] string? Source);

[Description("An incident that goes on: what is wrong, and since when.")]
internal sealed record OpenIncidentDocument(
    [property: Description("as in /api/v1/incidents, which has all of it")] string Id,
    [property: Description("RFC 3339; when the first call was sent that failed because of it")] DateTimeOffset Began,
    [property: Description("for how long it has lasted")] double DurationSeconds,
    [property: Description("what failed and what it cost, in one sentence for people: not stable")] string Sentence)
{
    public static OpenIncidentDocument? Of(Incident? incident) =>
        incident is null ? null : new(incident.Id, incident.Began, incident.DurationSeconds, incident.Sentence);
}

internal sealed record LeaderDocument(
    [property: Description("hexadecimal")] EtcdId MemberId,
    [property: Description("empty when not known")] string Name,
    [property: Description("empty when it is not probed or does not answer")] string Endpoint,
    [property: Description("RFC 3339; when this exporter first saw it named")] DateTimeOffset? Since);

internal sealed record SplitBrainDocument(
    [property: Description("none, stale_leader, suspected or confirmed")] string Verdict,
    [property: Description("a sentence; empty for none")] string Evidence);

[Description("One endpoint. What the member does not report now is null.")]
internal sealed class EndpointDocument
{
    private readonly EndpointVerdict _endpoint;
    private readonly ClusterView _view;

    internal EndpointDocument(EndpointVerdict endpoint, ClusterView view) => (_endpoint, _view) = (endpoint, view);

    [Description("host:port, the label endpoint of the metrics")]
    public string Endpoint => _endpoint.Label;

    [Description("configured or discovered")]
    public string Source => _endpoint.Probes.Source.Label();

    [Description("the label kind of etcd_probe_endpoint_info; null until anything was answered")]
    public string? Kind => _endpoint.Probes.Kind?.Label();

    [Description("the label state of etcd_probe_endpoint_state")]
    public string State => _endpoint.State.Label();

    [Description("RFC 3339; when this exporter saw it enter that state")]
    public DateTimeOffset StateSince => _endpoint.Since;

    [Description("where a member hangs that is write_stalled, apply_stalled or defragmenting: log, apply, defragmentation, database, disk, "
        + "backend or unclear")]
    public string? Stall => _endpoint.Stall?.Label();

    [Description("of the member; empty when not known")]
    public string Name => Wording.NameOf(_endpoint.Probes, _view);

    [Description("hexadecimal, as etcd logs it; of the member that last answered here")]
    public EtcdId? MemberId => EtcdId.Of(Status?.MemberId ?? _endpoint.Probes.LastMemberId);

    [Description("of etcd")]
    public string? Version => Status?.Version;

    [Description("file size of the database")]
    public long? DbSizeBytes => Status?.DbSize;

    [Description("of it, in use")]
    public long? DbSizeInUseBytes => Status?.DbSizeInUse;

    [Description("size at which the NOSPACE alarm is raised; null before etcd 3.6")]
    public long? DbQuotaBytes => Status?.DbSizeQuota;

    [Description("layout of the database file; null before etcd 3.6")]
    public string? StorageVersion => Status?.StorageVersion;

    [Description("version that a downgrade under way goes to; null while there is none")]
    public string? DowngradeTarget => Status?.DowngradeTarget;

    [Description("the member's own claim")]
    public bool? IsLeader => Status?.ClaimsLeadership;

    [Description("it has no vote")]
    public bool? IsLearner => Status?.IsLearner;

    [Description("of the last entry it applied")]
    public ulong? RaftTerm => Status?.Term;

    [Description("the commit index it knows of")]
    public ulong? RaftIndex => Status?.RaftIndex;

    [Description("the last entry it applied")]
    public ulong? RaftAppliedIndex => Status?.RaftAppliedIndex;

    [Description("of its store")]
    public long? Revision => Status?.Revision;

    [Description("what Status complains of")]
    public IReadOnlyList<string> Errors => Status?.Errors ?? [];

    [Description("By name of the operation: put, get, get_local, status, watch; those that are probed.")]
    public IReadOnlyDictionary<string, OperationDocument> Operations => OperationDocument.ByName(_endpoint.Probes.AllOperations);

    private MemberStatus? Status => _endpoint.Probes.Status;
}

[Description("One operation: its newest result.")]
internal sealed class OperationDocument
{
    private readonly OperationSnapshot _operation;

    internal OperationDocument(OperationSnapshot operation) => _operation = operation;

    [Description("null before the first result")]
    public bool? Success => _operation.Last?.Succeeded;

    [Description("from handing the request to the connection to the end; null before the first result")]
    public double? DurationSeconds => _operation.Last is { } last ? Math.Round(last.Duration.TotalSeconds, 6) : null;

    [Description("why it failed: the label reason of the metrics; null on success")]
    public string? Reason => _operation.Last?.Failure?.Label();

    [Description("a sentence on the failure; null on success")]
    public string? Detail => _operation.Last is { Succeeded: false } failed ? failed.Detail : null;

    [Description("RFC 3339")]
    public DateTimeOffset? EndedAt => _operation.Last?.EndedAt;

    [Description("RFC 3339; null when it never succeeded since the start")]
    public DateTimeOffset? LastSuccessAt => _operation.LastSuccessAt;

    [Description("age of the probe that is under way; 0 when none is")]
    public double InFlightSeconds => Math.Round(_operation.InFlight.TotalSeconds, 3);

    public static Dictionary<string, OperationDocument> ByName(IEnumerable<OperationSnapshot> operations) =>
        operations.ToDictionary(operation => operation.Operation.Label(), operation => new OperationDocument(operation));
}

[Description("Something worth saying.")]
internal sealed class FindingDocument
{
    private readonly Finding _finding;
    private readonly Uri? _exporter;

    internal FindingDocument(Finding finding, Uri? exporter) => (_finding, _exporter) = (finding, exporter);

    [Description("critical, warning or info; only info leaves the cluster healthy")]
    public string Level => _finding.Level.Label();

    [Description("null when it concerns the cluster")]
    public string? Endpoint => _finding.Endpoint;

    [Description("a sentence with its evidence, for people: not stable")]
    public string Text => _finding.Text;

    [Description("what to do first, a sentence for people: not stable; empty where there is no reason to act")]
    public string DoNow => _finding.DoNow;

    [Description("name of the alert of the same matter")]
    public string Runbook => _finding.Runbook;

    [Description("its page")]
    public string RunbookUrl => _finding.RunbookUrl(_exporter).ToString();
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower, WriteIndented = true, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(ToldStatus))]
[JsonSerializable(typeof(StatusDocument))]
internal sealed partial class StatusJsonContext : JsonSerializerContext;
