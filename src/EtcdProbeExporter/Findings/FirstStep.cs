using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// The recommended first step: an action, its target, and the runbook's text with this cluster's names filled in. The step must be safe to
/// follow without any other knowledge, so it never stops or restarts a member that the cluster needs for quorum.
/// </summary>
internal sealed record FirstStep(Cause Cause, string Text)
{
    public Verb Verb { get; init; } = Cause.Verb;

    public Thing Object { get; init; } = Cause.Object;

    /// <summary>The endpoint to act on, or null if the step concerns the whole cluster.</summary>
    public string? Endpoint { get; private init; }

    /// <summary>The name of the endpoint's member, or empty if it is unknown or not unique.</summary>
    public string Member { get; private init; } = "";

    public string Node { get; private init; } = "";

    /// <summary>For a step that is repeated on each member, the endpoints in order, with the leader last.</summary>
    public IReadOnlyList<string> Order { get; private init; } = [];

    /// <summary>Whether the step changes nothing. Steps that make a change take precedence.</summary>
    private bool IsIdle => Verb is Verb.Wait or Verb.Look;

    /// <param name="round">The cluster state that produced the finding.</param>
    public static FirstStep? Of(Finding finding, Round round)
    {
        if (finding.Cause is not { } cause)
        {
            return null;
        }

        var endpoint = round.Endpoint(finding.Endpoint);
        var (member, node) = endpoint is null ? ("", "")
            : (Wording.OwnNameOf(endpoint.Probes, round.View), NodeOf(endpoint.Probes, round.View));
        var isEnd = endpoint is not null && cause is { Verb: Verb.Restart or Verb.Stop, Object: Thing.Member };
        if (isEnd && IsSilentPart(endpoint!, round))
        {
            cause = EndpointCauses.CutFromClients; // The member is healthy but unreachable.
        }

        var isNeeded = isEnd && cause.Object == Thing.Member && IsNeeded(endpoint!, round);
        var advice = isNeeded
            ? "Leave member {member} on node {node} running, because the cluster needs it for quorum. Bring back another member first."
            : cause.Advice;
        return new FirstStep(cause, DoNow.Fill(advice, Value))
        {
            Verb = isNeeded ? Verb.Wait : cause.Verb,
            Object = isNeeded ? Thing.Nothing : cause.Object,
            Endpoint = endpoint?.Label,
            Member = member,
            Node = node,
            Order = cause.Object == Thing.Space ? InOrder(round) : [],
        };

        string Value(string name) => name switch
        {
            "cluster" => round.Probes.Name,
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
    public static FirstStep? Of(IReadOnlyList<Finding> findings, Round round) => findings
        .Where(finding => finding is { Step: not null, Cause: not null })
        .OrderBy(finding => !finding.IsFault)
        .ThenBy(finding => finding.Cause!.Explains == Specificity.Follows)
        .ThenBy(finding => finding.Step!.IsIdle)
        .ThenBy(finding => finding.Cause!.IsOurs)
        .ThenBy(finding => round.View.FailureTolerance < 0 || round.Probes.Writable == false ? Severity.Critical : finding.Level)
        .ThenBy(finding => finding.Step!.Verb)
        .FirstOrDefault()?.Step;

    /// <summary>
    /// Returns the host of the endpoint. A loopback address is meaningless on another machine, so it is replaced with the host of the
    /// member's peer URL or, failing that, the configured endpoint name.
    /// </summary>
    public static string NodeOf(Probes.EndpointSnapshot endpoint, ClusterView view)
    {
        if (!endpoint.Address.IsLoopback)
        {
            return endpoint.Address.Host;
        }

        var member = view.MemberAt(endpoint)?.Id;
        var peer = view.MemberList?.FirstOrDefault(m => m.Id == member)?.PeerUrls.FirstOrDefault(url => !EndpointAddress.LeadsBack(url));
        return Uri.TryCreate(peer, UriKind.Absolute, out var url) ? url.Host.Trim('[', ']')
            : endpoint.Address.Name ?? endpoint.Address.Host;
    }

    /// <summary>Whether the cluster is writable and would lose quorum without this member.</summary>
    private static bool IsNeeded(EndpointVerdict endpoint, Round round) =>
        Part(endpoint, round) is var (takesPart, part, quorum) && takesPart && part <= quorum;

    /// <summary>
    /// Whether this member may participate in quorum although it does not respond to the exporter. If the cluster is writable with fewer
    /// visible participants than a quorum, an unresponsive member participates. A member that sends no peer traffic is ruled out.
    /// </summary>
    private static bool IsSilentPart(EndpointVerdict endpoint, Round round) =>
        Part(endpoint, round) is var (takesPart, part, quorum) && !takesPart && part < quorum && round.Peers?.IsAlive(endpoint) != false;

    /// <summary>
    /// Returns whether the member participates in quorum, the number of participants and the quorum size. Returns null if the cluster is
    /// not writable or the endpoint is not a known voting member.
    /// </summary>
    private static (bool TakesPart, int Part, int Quorum)? Part(EndpointVerdict endpoint, Round round) =>
        round.Probes.Writable != false && round.View is { Voters: { } voters, QuorumSize: { } quorum, IsLed: var isLed }
            && voters.FirstOrDefault(v => v.Endpoint?.Label == endpoint.Label) is { } own
            ? (own.TakesPart(isLed), voters.Count(v => v.TakesPart(isLed)), quorum)
            : null;

    private static IReadOnlyList<string> InOrder(Round round) =>
    [
        .. round.Endpoints.Select(e => (e.Label, Member: e.Facts?.MemberId))
            .Where(e => e.Member is not null).OrderBy(e => e.Member == round.View.Leader?.MemberId)
            .DistinctBy(e => e.Member).Select(e => e.Label),
    ];
}
