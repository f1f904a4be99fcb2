using System.Text.Encodings.Web;
using System.Text.Json;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Views;

/// <summary>Clusters as JSON: <c>check -o json</c> and <c>/api/v1/status</c>.</summary>
internal static class StatusJson
{
    // "<" and what is not ASCII stay as they are: the document is served as application/json and never put into HTML.
    private static readonly StatusJsonContext Context =
        new(new JsonSerializerOptions(StatusJsonContext.Default.Options) { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping });

    /// <param name="rounds">Of each cluster, in the order in which they are written.</param>
    /// <param name="incidents">Of each, the one that an exporter elsewhere calls open; null: none is, or that is not known.</param>
    /// <param name="exporter">The address under which the exporter serves its runbooks; null: it is not known, or there is none.</param>
    public static byte[] Of(
        IReadOnlyList<Round> rounds, IReadOnlyList<OpenIncidentDocument?> incidents, Uri? exporter = null) =>
        JsonSerializer.SerializeToUtf8Bytes(Document(rounds, incidents, exporter), Context.StatusDocument);

    /// <summary>Of clusters that are watched here, bit by bit: of a large fleet it is a megabyte.</summary>
    public static Task WriteAsync(Stream output, IReadOnlyList<Round> rounds, Uri? exporter, CancellationToken cancellationToken) =>
        JsonSerializer.SerializeAsync(
            output,
            Document(rounds, rounds.Select(round => OpenIncidentDocument.Of(round.Incident)), exporter),
            Context.StatusDocument,
            cancellationToken);

    private static StatusDocument Document(
        IReadOnlyList<Round> rounds, IEnumerable<OpenIncidentDocument?> incidents, Uri? exporter) => new()
        {
            Healthy = rounds.All(round => round.IsHealthy),
            Clusters = [.. rounds.Zip(incidents, (round, incident) => Cluster(round, incident, exporter))],
        };

    private static ClusterDocument Cluster(Round round, OpenIncidentDocument? incident, Uri? exporter)
    {
        var view = round.View;
        return new ClusterDocument
        {
            Name = round.Name,
            TakenAt = round.At,
            Healthy = round.IsHealthy,
            Writable = round.Probes.Writable,
            ClusterId = Id(view.MainClusterId),
            Leader = view.Leader is { } leader
                ? new LeaderDocument
                {
                    MemberId = new EtcdId(leader.MemberId),
                    Name = leader.MemberName,
                    Endpoint = leader.Endpoint,
                    Since = round.LeaderSince,
                }
                : null,
            RaftTerm = view.MaxTerm,
            Voters = view.Voters?.Count,
            Learners = view.Learners,
            HealthyVoters = view.HealthyVoters,
            AnsweringVoters = view.AnsweringVoters,
            QuorumSize = view.QuorumSize,
            FailureTolerance = view.FailureTolerance,
            SplitBrain = new SplitBrainDocument { Verdict = round.SplitBrain.State.Label(), Evidence = round.SplitBrain.Evidence },
            Operations = Operations(round.Probes.Operations),
            Endpoints = [.. round.Endpoints.Select(e => Endpoint(e, view))],
            Findings = [.. round.Findings.Select(f => Of(f, exporter))],
            Incident = incident,
            FirstStep = FirstStepDocument.Of(round.FirstStep),
            Upgrade = UpgradeDocument.Of(round.Upgrade),
        };
    }

    private static EndpointDocument Endpoint(EndpointVerdict endpoint, ClusterView view)
    {
        var (probes, state) = endpoint;
        var status = probes.Status;
        return new EndpointDocument
        {
            Endpoint = probes.Address.Label,
            Source = probes.Source == EndpointSource.Configured ? "configured" : "discovered",
            Kind = probes.Kind?.Label(),
            State = state.Label(),
            StateSince = endpoint.Since,
            Stall = endpoint.Stall?.Label(),
            Name = Wording.NameOf(probes, view),
            MemberId = Id(status?.MemberId ?? probes.LastMemberId),
            Version = status?.Version,
            DbSizeBytes = status?.DbSize,
            DbSizeInUseBytes = status?.DbSizeInUse,
            DbQuotaBytes = status?.DbSizeQuota,
            StorageVersion = status?.StorageVersion,
            DowngradeTarget = status?.DowngradeTarget,
            IsLeader = status?.ClaimsLeadership,
            IsLearner = status?.IsLearner,
            RaftTerm = status?.Term,
            RaftIndex = status?.RaftIndex,
            RaftAppliedIndex = status?.RaftAppliedIndex,
            Revision = status?.Revision,
            Errors = status?.Errors ?? [],
            Operations = Operations(probes.AllOperations),
        };
    }

    private static Dictionary<string, OperationDocument> Operations(IEnumerable<OperationSnapshot> operations) =>
        operations.ToDictionary(o => o.Operation.Label(), o => new OperationDocument
        {
            Success = o.Last?.Succeeded,
            DurationSeconds = o.Last is { } last ? Math.Round(last.Duration.TotalSeconds, 6) : null,
            Reason = o.Last?.Failure?.Label(),
            Detail = o.Last is { Succeeded: false } failed ? failed.Detail : null,
            EndedAt = o.Last?.EndedAt,
            LastSuccessAt = o.LastSuccessAt,
            InFlightSeconds = Math.Round(o.InFlight.TotalSeconds, 3),
        });

    private static FindingDocument Of(Finding finding, Uri? exporter) => new()
    {
        Level = finding.Level.Label(),
        Endpoint = finding.Endpoint,
        Text = finding.Text,
        DoNow = finding.DoNow,
        Runbook = finding.Runbook,
        RunbookUrl = finding.RunbookUrl(exporter).ToString(),
    };

    private static EtcdId? Id(ulong? id) => id is { } known ? new EtcdId(known) : null;
}
