using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// The definition of one failure mode, declared in <see cref="EndpointCauses"/> or <see cref="ClusterCauses"/>. Each evaluation selects a
/// cause once, from the evidence. The status page, the JSON API, <c>check</c>, <c>report</c>, alerts and runbooks all use that cause.
/// </summary>
/// <param name="Name">The public name. It is a metric label value, and it selects the step in the "Do now" section of the runbook.</param>
/// <param name="Alert">The corresponding alert, which provides the severity and the runbook.</param>
/// <param name="Verb">The action of the first step. The text of the step is in the runbook.</param>
/// <param name="Object">The target of the action.</param>
internal sealed record Cause(string Name, Alert Alert, Verb Verb, Thing Object = Thing.Nothing)
{
    /// <summary>
    /// The predicate of a sentence about the ongoing fault, such as <c>is unresponsive</c>. Empty if the cause is not a fault.
    /// </summary>
    public string Now { get; init; } = "";

    /// <summary>The same predicate for a resolved fault, such as <c>was unresponsive</c>.</summary>
    public string Past { get; init; } = "";

    /// <summary>A short form for lists of members, such as <c>down</c>. If null, the name of the endpoint state is used.</summary>
    public string? Brief { get; init; }

    /// <summary>The endpoint state to which the cause applies. Null if it applies to a healthy endpoint or to the cluster.</summary>
    public EndpointState? State { get; init; }

    /// <summary>The stall locations to which the cause applies. If empty, it applies to any location.</summary>
    public IReadOnlyList<StallSite> Sites { get; init; } = [];

    /// <summary>The additional evidence that the cause requires, or null if it is the fallback for its state.</summary>
    public Func<EndpointVerdict, Round, bool>? IsProven { get; init; }

    /// <summary>How well the cause explains other faults.</summary>
    public Specificity Explains { get; init; }

    /// <summary>
    /// Whether the problem is in the exporter's configuration, credentials or environment. Other etcd clients may be unaffected.
    /// </summary>
    public bool IsOurs { get; init; }

    /// <summary>Whether the cause implies that the whole cluster accepts no writes, regardless of the latest probe result.</summary>
    public bool StopsWrites { get; init; }

    /// <summary>Whether the endpoint cannot be connected to. This also applies to a member that is restarted for another reason.</summary>
    public bool IsAbsence => State is { } state && StateTraits.Of(state).IsGone;

    public Severity Level => Alert.Severity;

    public bool Fits(EndpointState state, StallSite? site) =>
        State == state && (Sites.Count == 0 || (site is { } where && Sites.Contains(where)));

    /// <summary>The first step from the runbook, with its placeholders not yet filled in.</summary>
    public string Advice => DoNow.Of(Alert.Name).For([Name]);

    /// <summary>Returns the definition that matches a recorded fault.</summary>
    /// <param name="name">The name of the cause, or null if the fault was recorded by a release that did not name causes.</param>
    /// <param name="alert">The alert name that was recorded with the fault.</param>
    /// <param name="state">The state of the endpoint, or null for a cluster-wide fault.</param>
    public static Cause Of(string? name, string alert, EndpointState? state, StallSite? site) =>
        Named(name, alert)
            ?? (state is { } known
                ? EndpointCauses.All.LastOrDefault(row => row.Fits(known, site) && row.Alert.Name == alert)
                    ?? EndpointCauses.All.FirstOrDefault(
                        row => row.State is null && row.Alert.Name == alert && StateTraits.Of(known).IsWell)
                    ?? EndpointCauses.All.LastOrDefault(row => row.Fits(known, site))
                    ?? EndpointCauses.Unclear
                : ClusterCauses.All.FirstOrDefault(row => row.Alert.Name == alert) ?? ClusterCauses.WritesFail);

    private static Cause? Named(string? name, string alert) => name is null ? null
        : EndpointCauses.All.Concat(ClusterCauses.All).Where(row => row.Name == name)
            .OrderBy(row => row.Alert.Name != alert).FirstOrDefault();
}

/// <summary>How well a fault explains other faults, best first.</summary>
internal enum Specificity
{
    Specific,
    Vague,

    /// <summary>The fault is always the result of another fault.</summary>
    Follows,
}

/// <summary>
/// The action of a first step, ordered with the quickest and safest first. If several members fail, one that only needs to be started is
/// brought back first. The member names are public JSON values and must not change.
/// </summary>
internal enum Verb
{
    Start,
    Restart,

    /// <summary>Restore connectivity.</summary>
    Open,
    Repair,
    Renew,
    Correct,
    Free,
    Disarm,
    Replace,
    Stop,

    /// <summary>Reduce the load.</summary>
    Relieve,

    /// <summary>The problem resolves itself.</summary>
    Wait,

    /// <summary>Investigate, because the remediation is not known yet.</summary>
    Look,
}

/// <summary>The target of a remediation action. The member names are public JSON values and must not change.</summary>
internal enum Thing
{
    Nothing,

    /// <summary>The member's process.</summary>
    Member,

    /// <summary>The process that reads the member's log output.</summary>
    LogReader,

    /// <summary>The network path from clients to the endpoint.</summary>
    Way,

    /// <summary>The network between this member and its peers.</summary>
    Network,

    /// <summary>DNS resolution.</summary>
    Names,

    /// <summary>The certificate that the endpoint presents to clients.</summary>
    Certificate,

    /// <summary>The certificate that the member presents to its peers.</summary>
    PeerCertificate,

    /// <summary>The exporter's client certificate.</summary>
    ClientCertificate,

    /// <summary>The exporter's endpoint addresses and connection settings.</summary>
    Configuration,

    /// <summary>The exporter's user, password, certificate or CA.</summary>
    Credentials,

    /// <summary>Space in the backend database.</summary>
    Space,

    /// <summary>An alarm that etcd has raised.</summary>
    Alarm,

    /// <summary>The disk of the member's node.</summary>
    Disk,
}
