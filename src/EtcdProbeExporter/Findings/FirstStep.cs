using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// What to do first: a verb with an object, and the sentence of the runbook with the names of this cluster in it. Whoever does it and knows
/// nothing else must not do harm: no member is to be ended without which the cluster takes no writes.
/// </summary>
internal sealed record FirstStep(Cause Cause, string Text)
{
    public Verb Verb { get; init; } = Cause.Verb;

    public Thing Object { get; init; } = Cause.Object;

    /// <summary>The endpoint that it is done to, and its member and node as far as they are known; null: it is about the cluster.</summary>
    public string? Endpoint { get; private init; }

    public string Member { get; private init; } = "";

    public string Node { get; private init; } = "";

    /// <summary>What is done to each member, one after the other: their endpoints, the leader's last.</summary>
    public IReadOnlyList<string> Order { get; private init; } = [];

    /// <summary>Nothing changes by it: others come first.</summary>
    private bool IsIdle => Verb is Verb.Wait or Verb.Look;

    /// <param name="round">In which that was found.</param>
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
            cause = EndpointCauses.CutFromClients; // then it is well, and only the way to it is not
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
    /// The one to take of several: what changes something before what only waits, etcd before the exporter, the worst before the rest, and
    /// what is done at once before what takes long. Without a quorum it does not matter how bad a member is, only how soon it is back.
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
    /// The host of the endpoint. A loopback address says nothing elsewhere: there it is the host under which the other members reach its
    /// member, or else what the configuration calls the endpoint.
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

    /// <summary>The cluster takes writes, and would not without this member.</summary>
    private static bool IsNeeded(EndpointVerdict endpoint, Round round) =>
        Part(endpoint, round) is var (takesPart, part, quorum) && takesPart && part <= quorum;

    /// <summary>
    /// The cluster takes writes although fewer members seem to take part than a quorum needs: one that is silent to us does. It is
    /// not this one where the other members miss it as well.
    /// </summary>
    private static bool IsSilentPart(EndpointVerdict endpoint, Round round) =>
        Part(endpoint, round) is var (takesPart, part, quorum) && !takesPart && part < quorum && round.Peers?.IsAlive(endpoint) != false;

    /// <summary>Whether the member takes part in the quorum, how many do, and how many must; null: nothing can be written anyway.</summary>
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
