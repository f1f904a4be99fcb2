using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>
/// The recommended first step: an action, its target, and its text with this cluster's names filled in. The step must be safe to
/// follow without any other knowledge, so it stops, restarts or replaces a member only if <see cref="DisruptionGate"/> has approved that.
/// </summary>
internal sealed record FirstStep(Cause Cause, string Text)
{
    public RemediationAction Action { get; init; } = Cause.Action;

    public RemediationTarget Target { get; init; } = Cause.Target;

    /// <summary>The endpoint to act on, or null if the step concerns the whole cluster.</summary>
    public string? Endpoint { get; private init; }

    /// <summary>The name of the endpoint's member, or empty if it is unknown or not unique.</summary>
    public string Member { get; private init; } = "";

    public string Node { get; private init; } = "";

    /// <summary>For a step that is repeated on each member, the endpoints in order, with the leader last.</summary>
    public IReadOnlyList<string> EndpointOrder { get; private init; } = [];

    /// <summary>Whether the step changes nothing. Steps that make a change take precedence.</summary>
    private bool IsPassive => Action is RemediationAction.Wait or RemediationAction.Look;

    /// <param name="state">The cluster state that produced the finding.</param>
    /// <param name="gate">The gate's decision for this evaluation. If null, every disruptive step is denied.</param>
    public static FirstStep? FromFinding(Finding finding, ClusterState state, GateDecision? gate = null)
    {
        if (finding.Cause is not { } cause)
        {
            return null;
        }

        var endpoint = state.FindEndpoint(finding.Endpoint);
        var (member, node) = endpoint is null ? ("", "")
            : (DisplayFormat.GetUniqueMemberName(endpoint.Probes, state.View), GetNodeName(endpoint.Probes, state.View));
        var denial = gate is null && cause.IsDisruptive ? GateDenial.Unconfirmed : gate?.FindDenial(finding);
        var template = denial is { } reason ? DescribeDeniedStep(cause, reason) : cause.StepTemplate;
        return new FirstStep(cause, RunbookSteps.FillPlaceholders(template, ResolvePlaceholder))
        {
            Action = denial is null ? cause.Action : RemediationAction.Look,
            Target = denial is null ? cause.Target : RemediationTarget.Nothing,
            Endpoint = endpoint?.Label,
            Member = member,
            Node = node,
            EndpointOrder = cause.Target == RemediationTarget.Space ? GetEndpointsLeaderLast(state) : [],
        };

        string ResolvePlaceholder(string name) => name switch
        {
            "cluster" => state.Probes.Name,
            "member" when cause == LatentCauses.NeverStarted => FormatUnstartedMembers(state.View),
            _ when endpoint is null => $"that {name}",
            "member" when member.Length > 0 => member,
            "node" => node,
            _ => endpoint.Label,
        };
    }

    /// <summary>
    /// Selects the step to take first. It prefers a change to waiting, an etcd problem to an exporter problem, a higher severity to a lower
    /// one, and a quick action to a slow one. Without quorum, severity is ignored, because only the time to bring a member back matters.
    /// Among read-only steps, a specific symptom precedes a vague one, and investigating precedes waiting.
    /// Findings that put data at risk, or that explain why the whole cluster has no leader, precede all of these.
    /// </summary>
    public static FirstStep? SelectMostUrgent(IReadOnlyList<Finding> findings, ClusterState state) => findings
        .Where(finding => finding is { Step: not null, Cause: not null })
        .OrderBy(finding => finding.Cause != EndpointCauses.InOriginalCluster)
        .ThenBy(finding => !ExplainsOutage(finding, findings, state) && !PreventsRecovery(finding, findings, state))
        .ThenBy(finding => !finding.IsFault)
        .ThenBy(finding => finding.Cause!.Specificity == Specificity.Consequence)
        .ThenBy(finding => finding.Step!.IsPassive)
        .ThenBy(finding => finding.Cause!.IsExporterSide)
        .ThenBy(finding => state.View.FailureTolerance < 0 || state.Probes.IsWritable == false ? Severity.Critical : finding.Level)
        .ThenBy(finding => finding.Step!.IsPassive ? finding.Cause!.Specificity : Specificity.Specific)
        .ThenBy(finding => finding.Step!.Action == RemediationAction.Wait)
        .ThenBy(finding => finding.Step!.Action)
        .ThenBy(finding => finding.Cause != ClusterCauses.NoLeader) // Its step is more specific than that of the failures it causes.
        .FirstOrDefault()?.Step;

    /// <summary>
    /// Returns the host of the endpoint. A loopback address is meaningless on another machine, so it is replaced with the host of the
    /// member's peer URL or, failing that, the configured endpoint name.
    /// </summary>
    public static string GetNodeName(EndpointSnapshot endpoint, ClusterView view)
    {
        if (!endpoint.Address.IsLoopback)
        {
            return endpoint.Address.Host;
        }

        var member = view.FindMember(endpoint)?.Id;
        var peer =
            view.MemberList?.FirstOrDefault(m => m.Id == member)?.PeerUrls.FirstOrDefault(url => !EndpointAddress.IsLoopbackUrl(url));
        return Uri.TryCreate(peer, UriKind.Absolute, out var url) ? url.Host.Trim('[', ']')
            : endpoint.Address.Name ?? endpoint.Address.Host;
    }

    /// <summary>
    /// Whether the finding explains a cluster without a leader: an expired peer certificate, or a member that was added and never started
    /// while quorum is lost. A member that is down must be started in any case, so that step stays first.
    /// </summary>
    private static bool ExplainsOutage(Finding finding, IReadOnlyList<Finding> findings, ClusterState state) =>
        ((finding.Expiry is { HasExpired: true } expiry && expiry.Cause == LatentCauses.PeerCertificateExpiring.Name)
            || (finding.Cause == LatentCauses.NeverStarted && state.View.FailureTolerance < 0))
        && !state.View.HasEffectiveLeader && (state.View.HasLeader == false || state.Probes.IsWritable == false)
        && !findings.Any(other => other.Cause == EndpointCauses.Down);

    /// <summary>
    /// Whether the finding is not a fault itself, but keeps a missing member from running: a full disk, or an added member that has not
    /// joined while no listed member has a fault.
    /// </summary>
    private static bool PreventsRecovery(Finding finding, IReadOnlyList<Finding> findings, ClusterState state) =>
        (finding.Cause == LatentCauses.DiskFull && findings.Any(other => other is { IsFault: true, Cause.IsConnectionFailure: true })
            && !findings.Any(other => other.Cause == EndpointCauses.DownWithFullDisk)
            && state.View is not { FailureTolerance: < 0, Voters.Count: > 1 }) // Members on other nodes can restore quorum sooner.
        || (finding.Cause == LatentCauses.NeverStarted && state.View.FailureTolerance <= 0
            && findings.All(other => !other.IsFault || other.Cause?.Specificity == Specificity.Consequence
                || (other.Endpoint is { } endpoint && state.View.Mismatch.NotInMemberList.Contains(endpoint))));

    /// <summary>
    /// Returns the step that replaces a denied disruptive one. An API server that uses only the stalled member fails whether or not that
    /// member is stopped, and moving its clients helps as long as the rest of the cluster works.
    /// </summary>
    private static string DescribeDeniedStep(Cause cause, GateDenial denial) => $"{GetInvestigation(cause)} {DescribeDenial(denial)}"
        + (cause == EndpointCauses.DiskStalled
            && denial is GateDenial.Unconfirmed or GateDenial.NeededForQuorum or GateDenial.AnotherMember
            ? " If a Kubernetes API server uses only this member, take it out of its load balancer."
            : "");

    private static string GetInvestigation(Cause cause) => cause.Action switch
    {
        RemediationAction.Replace => "Compare the data of member {member} with the others: run etcdctl endpoint hashkv --rev.",
        RemediationAction.Restart => "Check the process state and the log output of member {member} on node {node}.",
        _ => "Check the disk of node {node} (iostat -x, dmesg), and the log output of member {member} for peer errors.",
    };

    private static string DescribeDenial(GateDenial denial) => denial switch
    {
        GateDenial.ExpiredCertificate => "Leave the member running: an expired certificate may explain the problem.",
        GateDenial.SplitBrain => "Leave the member running: a split brain may explain the problem.",
        GateDenial.NoQuorum => "Leave the member running: the cluster has likely lost quorum.",
        GateDenial.NeededForQuorum => "Leave the member running: the cluster may need it for quorum.",
        GateDenial.AnotherMember => "Leave the member running: a step for another member is pending or was just taken.",
        _ => "Leave the member running until repeated probes confirm the cause.",
    };

    /// <summary>Lists the members that have no name yet by their peer URL.</summary>
    private static string FormatUnstartedMembers(ClusterView view) => DisplayFormat.JoinNames(
        [.. view.MemberList!.Where(m => m.NeverStarted).Select(m => m.PeerUrls is [var url, ..] ? url : EtcdId.Format(m.Id))]);

    private static IReadOnlyList<string> GetEndpointsLeaderLast(ClusterState state) =>
    [
        .. state.Endpoints.Select(e => (e.Label, Member: e.Metadata?.MemberId))
            .Where(e => e.Member is not null).OrderBy(e => e.Member == state.View.Leader?.MemberId)
            .DistinctBy(e => e.Member).Select(e => e.Label),
    ];
}
