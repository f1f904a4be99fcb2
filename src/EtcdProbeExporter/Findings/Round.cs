using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// Everything there is to say of one cluster, as one round found it. All that is shown anywhere (metrics, page, JSON, tables) is read from
/// this record, which is made and judged once, so that no two parts of it contradict each other.
/// </summary>
internal sealed record Round(
    ClusterSnapshot Probes, IReadOnlyList<EndpointVerdict> Endpoints, ClusterView View, SplitBrainVerdict SplitBrain)
{
    /// <summary>What it added to the history of the cluster.</summary>
    public RoundNews News { get; init; } = RoundNews.None;

    /// <summary>The violations noticed last, oldest first; a few, since the start.</summary>
    public IReadOnlyList<PastViolation> Violations { get; init; } = [];

    /// <summary>The restores noticed last, oldest first; a few, since the start.</summary>
    public IReadOnlyList<PastRestoration> Restorations { get; init; } = [];

    /// <summary>
    /// When this exporter first saw a quorum name the present leader, others having led before or none; null while none is named.
    /// </summary>
    public DateTimeOffset? LeaderSince { get; init; }

    /// <summary>
    /// The leader before the present one or, while none is named, the last; null when this exporter saw none.
    /// </summary>
    public LeaderClaim? LeaderBefore { get; init; }

    /// <summary>What the newest comparison of all members' data brought; null: there was none.</summary>
    public DataComparison? Data { get; init; }

    /// <summary>What members hear of each other while one answers no client; null: all do, or that is not known.</summary>
    public PeerSight? Peers { get; init; }

    /// <summary>What members say of their syncs while writes are slow; null: none are, or that is not known.</summary>
    public QuickDisks? Disks { get; init; }

    /// <summary>Why credential files cannot be used at present; see <see cref="ClusterCredentials.Objections"/>.</summary>
    public IReadOnlyList<string> CredentialObjections { get; init; } = [];

    /// <summary>For how much of the last minutes the exporter's own CPU limit kept it from running, 0 to 1.</summary>
    public double ThrottledShare { get; init; }

    /// <summary>What there is of backups, for each pattern that was looked at.</summary>
    public IReadOnlyList<BackupState> Backups { get; init; } = [];

    /// <summary>How many members of the list are not probed because there are more than <see cref="Discovery.MostDiscovered"/>.</summary>
    public int LeftUndiscovered { get; init; }

    /// <summary>What follows from all of that, the worst first. Made by <see cref="Diagnosis"/>.</summary>
    public IReadOnlyList<Finding> Findings { get; init; } = [];

    /// <summary>What to do before anything else; null: nothing asks for action.</summary>
    public FirstStep? FirstStep { get; init; }

    /// <summary>The incident that goes on; null: none does, or nobody was watching.</summary>
    public Incident? Incident => Incidents is [.., { Ended: null } open] ? open : null;

    /// <summary>The last ones, oldest first; one that goes on is the last.</summary>
    public IReadOnlyList<Incident> Incidents { get; init; } = [];

    /// <summary>The last ones, oldest first.</summary>
    public IReadOnlyList<TimelineEvent> Events { get; init; } = [];

    /// <summary>From when on a time without events was calm: nothing can be said of what was before. Null: nobody was watching.</summary>
    public DateTimeOffset? KnownSince { get; init; }

    /// <summary>What stands in the way of upgrading etcd; null: that was not asked.</summary>
    public UpgradePlan? Upgrade { get; init; }

    /// <summary>Of the cluster, as it is configured.</summary>
    public string Name => Probes.Name;

    public DateTimeOffset At => Probes.TakenAt;

    /// <summary>Nothing is wrong: there may be findings, but none that asks for action.</summary>
    public bool IsHealthy => Findings.All(f => f.Level == Severity.Info);

    /// <summary>
    /// What is wrong, in one sentence, by this round alone; an incident knows more. Null: nothing fails.
    /// </summary>
    public string? Sentence => new IncidentFold(TimeSpan.Zero).After(this, SinceLastRound.Nothing).Incident?.Sentence;

    /// <summary>The one with that label; null: there is none.</summary>
    public EndpointVerdict? Endpoint(string? label) => label is null ? null : Endpoints.FirstOrDefault(e => e.Label == label);

    /// <summary>What fails at an endpoint; null: nothing.</summary>
    public Finding? FaultAt(EndpointVerdict endpoint) =>
        Findings.FirstOrDefault(f => f.IsFault && f.Endpoint == endpoint.Label);
}

/// <summary>A violation and when it was noticed.</summary>
internal sealed record PastViolation(DateTimeOffset At, Violation Violation);

/// <summary>A restore and when it was noticed.</summary>
internal sealed record PastRestoration(DateTimeOffset At, Restoration Restoration);

/// <summary>What one round added to the history of a cluster.</summary>
internal sealed record RoundNews(LeadershipChanges Leadership, IReadOnlyList<Violation> Violations)
{
    public static readonly RoundNews None = new(LeadershipChanges.None, []);

    /// <summary>Whether it has anything that is counted.</summary>
    public bool Counts => Violations.Count > 0
        || Leadership is not { LeaderChanged: false, TermRose: false, Leaderless.Ticks: 0, TermRoseOn.Count: 0 };

    /// <summary>Set in the round in which it became certain that the cluster was restored.</summary>
    public Restoration? Restored { get; init; }

    /// <summary>Set in the round in which most endpoints led to another cluster.</summary>
    public ClusterExchange? Exchanged { get; init; }
}

/// <summary>Most endpoints that had shown one cluster id show another one: restored under a new token, or built anew.</summary>
internal sealed record ClusterExchange(ulong Before, ulong After);
