using EtcdProbeExporter.Campaign.Clusters;
using EtcdProbeExporter.Campaign.Faults;

namespace EtcdProbeExporter.Campaign.Episodes;

/// <summary>Generates trial plans. The same seed, trial number, faults and available releases always produce the same plan.</summary>
internal sealed class Draw(IReadOnlyList<Fault> faults, IReadOnlyList<string> releases, bool alerting)
{
    private static readonly (string, string)[] Mixtures = [("3.4", "3.5"), ("3.5", "3.6"), ("3.6", "3.7")];

    private static readonly double[] Intervals = [0.5, 1, 1, 1, 2, 5];

    private static readonly double[] Timeouts = [1, 2, 3, 5];

    public EpisodePlan Episode(int seed, int number)
    {
        var random = new Random(unchecked((seed * 1_000_003) + number));
        var chosen = new List<Fault> { Weighted(faults, random) };
        var wanted = random.NextDouble() switch { < 0.6 => 1, < 0.9 => 2, _ => 3 };
        while (chosen.Count < wanted && Companions(chosen) is { Count: > 0 } companions)
        {
            chosen.Add(Weighted(companions, random));
        }

        var interval = TimeSpan.FromSeconds(Intervals[random.Next(Intervals.Length)]);
        var timeouts = Timeouts.Where(t => t <= interval.TotalSeconds * 10).ToList();
        var timeout = TimeSpan.FromSeconds(timeouts[random.Next(timeouts.Count)]);
        var alerts = random.NextDouble() < 0.5 && alerting && interval <= TimeSpan.FromSeconds(1);
        var bound = timeout + (2 * interval) + TimeSpan.FromSeconds(1);
        var least = alerts ? TimeSpan.FromSeconds(30) : bound + TimeSpan.FromSeconds(3);
        var cluster = ClusterOf(chosen, random);
        cluster = cluster with { Habits = HabitsOf(cluster, chosen, new Random(unchecked((seed * 1_000_003) - number - 1))) };
        return new EpisodePlan(
            seed, number, cluster, [.. chosen.Select(f =>
                new PlannedFault(f, (Victim)random.Next(3), random.Next(), least + (random.NextDouble() * TimeSpan.FromSeconds(5))))])
        {
            Interval = interval,
            Timeout = timeout,
            // A member has at most one fault at a time.
            Together = random.Next(2) == 0 && chosen.Count > 1 && cluster.Members >= chosen.Count,
            Alerting = alerts,
        };
    }

    private List<Fault> Companions(List<Fault> chosen) => chosen.Exists(f => f.Alone)
        ? []
        : [.. faults.Where(f => !f.Alone && !chosen.Contains(f) && Securities([.. chosen, f]).Count > 0 && Fit([.. chosen, f]))];

    // A relay fronts a single member, and member discovery would bypass it.
    private static bool Fit(List<Fault> chosen) => !(chosen.Exists(f => f.OnLoopback) && chosen.Exists(f => f.Namespaced || f.Discovers))
        && chosen.Count(f => f.OnLoopback) <= 1;

    private ClusterPlan ClusterOf(List<Fault> chosen, Random random)
    {
        int[] sizes = [1, 1, 3, 3, 3, 3, 3, 5, 5];
        var fitting = sizes.Where(s => s >= chosen.Max(f => f.LeastMembers)).ToList();
        var size = fitting[random.Next(fitting.Count)];
        var securities = Securities(chosen);
        var security = securities[random.Next(securities.Count)];
        var demanded = chosen.Select(f => f.Release).FirstOrDefault(r => r is not null);
        var release = releases[random.Next(releases.Count)];
        var mixtures = Mixtures.Where(m => releases.Contains(m.Item1) && releases.Contains(m.Item2)).ToList();
        var mixture = random.NextDouble() < 0.15 && mixtures.Count > 0 ? mixtures[random.Next(mixtures.Count)] : (release, release);
        return new ClusterPlan(
            [.. Enumerable.Range(0, size).Select(i => demanded ?? (i % 2 == 0 ? mixture.Item1 : mixture.Item2))],
            security,
            chosen.Exists(f => f.Namespaced),
            [.. chosen.SelectMany(f => f.Arguments).Distinct()])
        {
            RelaysPeers = chosen.Exists(f => f.RelaysPeers),
            EndsPeerCertificates = chosen.Exists(f => f.EndsPeerCertificates),
        };
    }

    // Quirks use a separate random sequence, so that they do not change the faults that a seed and trial number produce.
    private static SiteHabits HabitsOf(ClusterPlan cluster, List<Fault> chosen, Random random)
    {
        var fitting = new Dictionary<SiteHabits, bool>
        {
            [SiteHabits.NoFsync] = !cluster.Releases.Contains("3.4") && !chosen.Exists(DiskFaults.All.Contains),
            [SiteHabits.NoQuota] = !chosen.SelectMany(f => f.Arguments).Any(a => a.Contains("quota", StringComparison.Ordinal)),
            [SiteHabits.IssuingCa] = cluster.Security == Security.Tls,
            [SiteHabits.AdvertisesLocalhost] = cluster is { Security: Security.Plain, Namespaced: false }
                && chosen.TrueForAll(f => !f.OnLoopback && !f.Discovers && !MembershipFaults.All.Contains(f)),
            [SiteHabits.ScrapedTwice] = true,
        };
        return fitting.Where(habit => random.NextDouble() < 0.25 && habit.Value)
            .Aggregate(SiteHabits.None, (all, habit) => all | habit.Key);
    }

    // Plain is listed twice, so that it is selected as often as the other two modes combined.
    public static IReadOnlyList<Security> Securities(IReadOnlyList<Fault> chosen) =>
    [
        .. new[] { Security.Plain, Security.Plain, Security.Tls, Security.Auth }.Where(
            s => chosen.All(f => f.Securities.Count == 0 || f.Securities.Contains(s))),
    ];

    private static Fault Weighted(IReadOnlyList<Fault> faults, Random random)
    {
        var at = random.Next(faults.Sum(f => f.Weight));
        return faults.First(f => (at -= f.Weight) < 0);
    }
}
