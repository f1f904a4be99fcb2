using EtcdProbeExporter.FaultInjection.Clusters;
using static System.FormattableString;

namespace EtcdProbeExporter.FaultInjection.Degradation;

/// <summary>The members that a degradation affects.</summary>
internal enum Victim
{
    Leader,
    Follower,
    All,
}

/// <summary>The cycle of an intermittent fault, which is active at the start of each cycle.</summary>
internal sealed record FaultPeriod(TimeSpan Active, TimeSpan Cycle)
{
    public override string ToString() => Invariant($"{Active.TotalSeconds:0.#} s in every {Cycle.TotalSeconds:0.#} s");
}

/// <summary>The plan of one degradation trial. The same seed, trial number, kinds and releases always produce the same plan.</summary>
/// <param name="Seed">The seed of the run.</param>
/// <param name="TrialNumber">The number of the trial within the run.</param>
/// <param name="Kind">The kind of degradation.</param>
/// <param name="Cluster">The cluster to start.</param>
/// <param name="Victim">The affected members.</param>
/// <param name="Period">The cycle of the fault, or null if it is steady.</param>
/// <param name="FaultSeed">The seed for the severity and the other choices that the fault makes.</param>
internal sealed record DegradationPlan(
    int Seed, int TrialNumber, DegradationKind Kind, ClusterPlan Cluster, Victim Victim, FaultPeriod? Period, int FaultSeed)
{
    private static readonly string[] K3sTiming = ["--heartbeat-interval=500", "--election-timeout=5000"];

    /// <summary>The share of the concurrency budget. The default budget fits one trial with heavy load and two others.</summary>
    public int Cost => Kind.SaturatesCpu ? 5 : Cluster.MemberCount > 3 ? 3 : 2;

    /// <summary>Creates the plan of one trial. The kinds take turns, so that a short run covers all of them.</summary>
    public static DegradationPlan Create(IReadOnlyList<DegradationKind> kinds, IReadOnlyList<string> releases, int seed, int number)
    {
        var random = new Random(unchecked((seed * 1_000_003) + (number * 7919)));
        var kind = kinds[number % kinds.Count];
        var release = releases[random.Next(releases.Count)];
        var memberCount = random.Next(5) == 0 ? 5 : 3;
        var timing = kind.Timing ?? (random.Next(3) == 0 ? K3sTiming : []);
        var cluster = new ClusterPlan(
            [.. Enumerable.Repeat(release, memberCount)], SecurityMode.Plain, kind.UsesNamespaces, [.. timing, .. kind.EtcdArguments])
        {
            UsesPeerRelays = kind.UsesPeerRelays,
        };
        var victim = kind.Victims[random.Next(kind.Victims.Count)];
        return new DegradationPlan(seed, number, kind, cluster, victim, kind.ChoosePeriod(random), random.Next());
    }

    public override string ToString() => $"{Kind.Name}; {Victim.ToString().ToLowerInvariant()}; {Period?.ToString() ?? "steady"}; "
        + $"{Cluster}{(Cluster.Arguments.Contains(K3sTiming[0]) ? ", k3s timing" : "")}";
}
