using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>
/// The recommended first step: an action, its target, and the runbook's text with this cluster's names filled in. The step must be safe to
/// follow without any other knowledge, so it never stops or restarts a member that the cluster needs for quorum.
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
    public static FirstStep? FromFinding(Finding finding, ClusterState state)
    {
        if (finding.Cause is not { } cause)
        {
            return null;
        }

        var endpoint = state.FindEndpoint(finding.Endpoint);
        var (member, node) = endpoint is null ? ("", "")
            : (DisplayFormat.GetUniqueMemberName(endpoint.Probes, state.View), GetNodeName(endpoint.Probes, state.View));
        var stopsMember = endpoint is not null
            && cause is { Action: RemediationAction.Restart or RemediationAction.Stop, Target: RemediationTarget.Member };
        if (stopsMember && MayParticipateUnseen(endpoint!, state))
        {
            cause = EndpointCauses.PartitionedFromClients; // The member is healthy but unreachable.
        }

        var isNeeded = stopsMember && cause.Target == RemediationTarget.Member && IsNeededForQuorum(endpoint!, state);
        var template = isNeeded
            ? "Leave member {member} on node {node} running, because the cluster needs it for quorum. Bring back another member first."
            : cause.StepTemplate;
        return new FirstStep(cause, RunbookSteps.FillPlaceholders(template, ResolvePlaceholder))
        {
            Action = isNeeded ? RemediationAction.Wait : cause.Action,
            Target = isNeeded ? RemediationTarget.Nothing : cause.Target,
            Endpoint = endpoint?.Label,
            Member = member,
            Node = node,
            EndpointOrder = cause.Target == RemediationTarget.Space ? GetEndpointsLeaderLast(state) : [],
        };

        string ResolvePlaceholder(string name) => name switch
        {
            "cluster" => state.Probes.Name,
            _ when endpoint is null => $"that {name}",
            "member" when member.Length > 0 => member,
            "node" => node,
            _ => endpoint.Label,
        };
    }

    /// <summary>
    /// Selects the step to take first. It prefers a change to waiting, an etcd problem to an exporter problem, a higher severity to a lower
    /// one, and a quick action to a slow one. Without quorum, severity is ignored, because only the time to bring a member back matters.
    /// </summary>
    public static FirstStep? SelectMostUrgent(IReadOnlyList<Finding> findings, ClusterState state) => findings
        .Where(finding => finding is { Step: not null, Cause: not null })
        .OrderBy(finding => !finding.IsFault)
        .ThenBy(finding => finding.Cause!.Specificity == Specificity.Consequence)
        .ThenBy(finding => finding.Step!.IsPassive)
        .ThenBy(finding => finding.Cause!.IsExporterSide)
        .ThenBy(finding => state.View.FailureTolerance < 0 || state.Probes.IsWritable == false ? Severity.Critical : finding.Level)
        .ThenBy(finding => finding.Step!.Action)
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

    /// <summary>Whether the cluster is writable and would lose quorum without this member.</summary>
    private static bool IsNeededForQuorum(EndpointHealth endpoint, ClusterState state) =>
        GetParticipation(endpoint, state) is var (participates, participants, quorum) && participates && participants <= quorum;

    /// <summary>
    /// Whether this member may participate in quorum although it does not respond to the exporter. If the cluster is writable with fewer
    /// visible participants than a quorum, an unresponsive member participates. A member that sends no peer traffic is ruled out.
    /// </summary>
    private static bool MayParticipateUnseen(EndpointHealth endpoint, ClusterState state) =>
        GetParticipation(endpoint, state) is var (participates, participants, quorum) && !participates && participants < quorum
            && state.PeerTraffic?.IsAlive(endpoint) != false;

    /// <summary>
    /// Returns whether the member participates in quorum, the number of participants and the quorum size. Returns null if the cluster is
    /// not writable or the endpoint is not a known voting member.
    /// </summary>
    private static (bool Participates, int Participants, int Quorum)? GetParticipation(EndpointHealth endpoint, ClusterState state) =>
        state.Probes.IsWritable != false && state.View is { Voters: { } voters, QuorumSize: { } quorum, HasEffectiveLeader: var hasLeader }
            && voters.FirstOrDefault(v => v.Endpoint?.Label == endpoint.Label) is { } voter
            ? (voter.ParticipatesInQuorum(hasLeader), voters.Count(v => v.ParticipatesInQuorum(hasLeader)), quorum)
            : null;

    private static IReadOnlyList<string> GetEndpointsLeaderLast(ClusterState state) =>
    [
        .. state.Endpoints.Select(e => (e.Label, Member: e.Metadata?.MemberId))
            .Where(e => e.Member is not null).OrderBy(e => e.Member == state.View.Leader?.MemberId)
            .DistinctBy(e => e.Member).Select(e => e.Label),
    ];
}
