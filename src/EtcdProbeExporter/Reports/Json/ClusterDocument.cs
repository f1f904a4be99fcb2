using System.ComponentModel;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Checks.Exporter;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Reports.Json;

[Description("Status of one configured cluster.")]
internal sealed class ClusterDocument
{
    private readonly ClusterReport _report;
    private readonly OpenIncidentDocument? _incident;
    private readonly Uri? _exporter;

    internal ClusterDocument(ClusterReport report, OpenIncidentDocument? incident, Uri? exporter)
    {
        _report = report;
        _incident = incident;
        _exporter = exporter;
    }

    [Description("Cluster name, as in the etcd_cluster metric label.")]
    public string Name => _report.Name;

    [Description("Time of the evaluation (RFC 3339).")]
    public DateTimeOffset TakenAt => _report.TakenAt;

    [Description("True if there are no critical or warning findings.")]
    public bool Healthy => _report.Diagnosis.IsHealthy;

    [Description("The main problem, as the status page shows it. Null if there is none. Human-readable; the wording may change.")]
    public string? Headline => StatusWording.GetProblem(_report);

    [Description(
        "True if a write was acknowledged within the last probe interval plus timeout. "
        + "Null if unknown, for example when probe writes are disabled.")]
    public bool? Writable => UnseenCluster.IsUnseen(State) ? _report.Diagnosis.IsWritable : State.Probes.IsWritable;

    [Description("Cluster ID in hexadecimal. Null if unknown.")]
    public EtcdId? ClusterId => EtcdId.FromNullable(State.View.MainClusterId);

    [Description("The leader that a quorum of members agrees on. Null if there is none.")]
    public LeaderDocument? Leader =>
        State.View.Leader is { } leader ? new(new(leader.MemberId), leader.MemberName, leader.Endpoint, State.LeaderSince) : null;

    [Description(
        "Raft term of the leader, or the highest term that any member reports while no leader is known. "
        + "Null if no member responds, and after an election until a member has applied an entry of the new term.")]
    public ulong? RaftTerm => State.Term;

    [Description("Number of voting members. Null until a member list is known.")]
    public int? Voters => State.View.Voters?.Count;

    [Description("Number of learners. Null until a member list is known.")]
    public int? Learners => State.View.LearnerCount;

    [Description("Number of voting members whose endpoint is healthy. Null until a member list is known.")]
    public int? HealthyVoters => State.View.HealthyVoterCount;

    [Description("Number of voting members that respond, even if only with an error. Null until a member list is known.")]
    public int? AnsweringVoters => State.View.RespondingVoterCount;

    [Description("Number of voting members required to commit a write. Null until a member list is known.")]
    public int? QuorumSize => State.View.QuorumSize;

    [Description(
        "Number of additional voting members that can fail without loss of quorum. Negative if quorum is lost. "
        + "Null if unknown, for example when a voting member is not probed.")]
    public int? FailureTolerance => State.View.FailureTolerance;

    [Description("Debounced result of split-brain detection.")]
    public SplitBrainDocument SplitBrain => new(State.SplitBrain.State.Label(), State.SplitBrain.Evidence);

    [Description("Latest cluster probe results, keyed by operation: put, get. Only probed operations are present.")]
    public IReadOnlyDictionary<string, OperationDocument> Operations => OperationDocument.ToDictionary(State.Probes.Operations);

    [Description("The endpoints, in configuration order, followed by discovered endpoints.")]
    public IReadOnlyList<EndpointDocument> Endpoints => [.. State.Endpoints.Select(e => new EndpointDocument(e, State))];

    [Description("The findings, most severe first.")]
    public IReadOnlyList<FindingDocument> Findings =>
        [.. _report.Diagnosis.Findings.Select(finding => new FindingDocument(finding, _report.Diagnosis, _exporter))];

    [Description(
        "The open incident, as tracked by a running exporter. "
        + "Null if there is none, or if the check subcommand has no incident information.")]
    public OpenIncidentDocument? Incident => _incident;

    [Description("The most urgent recommended action. Null if no action is needed.")]
    public FirstStepDocument? FirstStep => _report.Diagnosis.FirstStep is { } step ? new(step) : null;

    [Description("What changed when the problem began. Null if there is none, or the comparison would cover an earlier problem.")]
    public ChangeSummary? WhatChanged => _report.Changes;

    [Description("Result of the upgrade check. Null unless requested with check --upgrade-to.")]
    public UpgradeDocument? Upgrade => _report.Upgrade is { } plan ? new(plan) : null;

    private ClusterState State => _report.State;
}
