using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// One way in which things go wrong: a row of <see cref="EndpointCauses"/> or <see cref="ClusterCauses"/>. Evidence chooses the row once a
/// round, and everything that speaks says what stands in it: page, JSON, <c>check</c>, <c>report</c>, alerts and runbooks.
/// </summary>
/// <param name="Name">Of this row: a label of metrics, and what the section Do now of its runbook calls it.</param>
/// <param name="Alert">Of the same matter. Its severity is how bad it is, its runbook says what to do.</param>
/// <param name="Verb">What to do first, and to what. The sentence for it is in the runbook.</param>
/// <param name="Object">What is to be treated so.</param>
internal sealed record Cause(string Name, Alert Alert, Verb Verb, Thing Object = Thing.Nothing)
{
    /// <summary>What its subject does while it is so: <c>does not answer</c>. Empty of what is no fault.</summary>
    public string Now { get; init; } = "";

    /// <summary>The same when it is over: <c>did not answer</c>.</summary>
    public string Past { get; init; } = "";

    /// <summary>A short form for lists of members, such as <c>down</c>. If null, the name of the endpoint state is used.</summary>
    public string? Brief { get; init; }

    /// <summary>The state of the endpoint that it belongs to; null: the state of one that is well, or it is about the cluster.</summary>
    public EndpointState? State { get; init; }

    /// <summary>Where the member hangs; empty: wherever.</summary>
    public IReadOnlyList<StallSite> Sites { get; init; } = [];

    /// <summary>What else proves it; null: nothing has to, it is what is left of its state.</summary>
    public Func<EndpointVerdict, Round, bool>? IsProven { get; init; }

    /// <summary>How well it explains what else fails.</summary>
    public Specificity Explains { get; init; }

    /// <summary>It is about who the exporter is, or how it asks: clients of etcd may be well.</summary>
    public bool IsOurs { get; init; }

    /// <summary>While it is so, the cluster as a whole takes no writes, whatever the last probe found.</summary>
    public bool StopsWrites { get; init; }

    /// <summary>There is no connection: also of a member that somebody restarts for another reason.</summary>
    public bool IsAbsence => State is { } state && StateTraits.Of(state).IsGone;

    public Severity Level => Alert.Severity;

    public bool Fits(EndpointState state, StallSite? site) =>
        State == state && (Sites.Count == 0 || (site is { } where && Sites.Contains(where)));

    /// <summary>What its runbook says to do first, with placeholders.</summary>
    public string Advice => DoNow.Of(Alert.Name).For([Name]);

    /// <summary>The row of a fault that was written down.</summary>
    /// <param name="name">Null: by a release that had no names for them.</param>
    /// <param name="alert">By which that release told of it.</param>
    /// <param name="state">Of the endpoint; null: it is about the cluster.</param>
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

/// <summary>How well a fault explains others, best first.</summary>
internal enum Specificity
{
    Specific,
    Vague,

    /// <summary>It can only follow from something else.</summary>
    Follows,
}

/// <summary>
/// What to do first, the quickest and safest before the others: of several members that fail, the one that only needs to be started is
/// brought back first. Each sentence of a section Do now begins with its verb.
/// </summary>
internal enum Verb
{
    Start,
    Restart,
    Open,
    Repair,
    Renew,
    Correct,
    Free,
    Disarm,
    Replace,
    Stop,
    Relieve,

    /// <summary>It ends by itself.</summary>
    Wait,

    /// <summary>Somebody has to look before anything can be done.</summary>
    Look,
}

/// <summary>What is to be started, opened or renewed.</summary>
internal enum Thing
{
    Nothing,

    /// <summary>Its process.</summary>
    Member,

    /// <summary>What reads the member's log.</summary>
    LogReader,

    /// <summary>From clients to the endpoint.</summary>
    Way,

    /// <summary>Between this member and the others.</summary>
    Network,

    /// <summary>How names become addresses.</summary>
    Names,

    /// <summary>What the endpoint shows its clients.</summary>
    Certificate,

    /// <summary>What the member shows the other members.</summary>
    PeerCertificate,

    /// <summary>The exporter's own.</summary>
    ClientCertificate,

    /// <summary>The exporter's: addresses and how they are asked.</summary>
    Configuration,

    /// <summary>The exporter's user, password, certificate or CA.</summary>
    Credentials,

    /// <summary>In the database.</summary>
    Space,

    /// <summary>That etcd has raised.</summary>
    Alarm,

    /// <summary>That of the member's node.</summary>
    Disk,
}
