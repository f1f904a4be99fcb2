using EtcdProbeExporter.FaultInjection.Clusters;
using EtcdProbeExporter.FaultInjection.Trials;
using EtcdProbeExporter.FaultInjection.Faults;

namespace EtcdProbeExporter.FaultInjection.Remediation;

/// <summary>
/// Generates remediation trials. Of every four trials, one has a scenario, one has a single fault, and two have a pair of faults. Each
/// list is used in rotation, and each seed starts at a different offset, so that all entries are eventually covered.
/// </summary>
internal sealed class RemediationTrialGenerator
{
    private static readonly int[] Sizes = [3, 3, 3, 3, 3, 5];

    private static readonly double[] Intervals = [0.5, 1, 1, 1];

    /// <summary>The faults that can be paired with themselves, on two members or twice on one.</summary>
    private static readonly HashSet<Fault> RepeatableFaults = [.. ProcessFaults.All, .. DiskFaults.All, .. NetworkFaults.All];

    private readonly Fault[] _scenarios;
    private readonly Fault[] _singleFaults;
    private readonly IReadOnlyList<string> _releases;

    public RemediationTrialGenerator(IReadOnlyList<Fault> faults, IReadOnlyList<string> releases)
    {
        (_scenarios, _singleFaults) = (Shuffle([.. faults.Where(f => f.IsScenario)]), Shuffle([.. faults.Where(f => !f.IsScenario)]));
        _releases = releases;
        var pairable = _singleFaults.Where(f => !f.IsHeavy && !f.IsLongRunning).ToList();
        Pairs = Shuffle([.. pairable.SelectMany((f, i) => pairable.Skip(i).Where(g => AreCompatible(f, g)).Select(g => (f, g)))]);
    }

    /// <summary>All pairs of faults that can share a cluster, in rotation order.</summary>
    public IReadOnlyList<(Fault First, Fault Second)> Pairs { get; }

    public RemediationTrialPlan CreatePlan(int seed, int number)
    {
        var random = new Random(unchecked((seed * 1_000_003) + number));
        var chosen = ChooseFaults(seed, number, random);
        var (interval, timeout) = TrialPlan.UsesDefaults(number)
            ? (TrialPlan.DefaultInterval, TrialPlan.DefaultTimeout)
            : (TimeSpan.FromSeconds(Intervals[random.Next(Intervals.Length)]), TimeSpan.FromSeconds(1 + random.Next(2)));
        var deadline = timeout + (2 * interval) + TimeSpan.FromSeconds(1);
        var plan = new TrialPlan(seed, number, CreateClusterPlan(chosen, random),
        [
            .. chosen.Select(f =>
                new PlannedFault(
                    f, (TargetRole)random.Next(3), random.Next(), deadline + TimeSpan.FromSeconds(3 + (5 * random.NextDouble())))),
        ])
        {
            Interval = interval,
            Timeout = timeout,
        };
        var timing = chosen.Count == 1
            ? FaultTiming.None : (FaultTiming)random.Next((int)FaultTiming.Concurrent, (int)FaultTiming.AfterRecovery + 1);
        var gap = timing == FaultTiming.Concurrent ? 1 : 5 + (25 * Math.Pow(random.NextDouble(), 2)); // Favor short gaps.
        return new RemediationTrialPlan(plan, timing, TimeSpan.FromSeconds(gap));
    }

    // With --faults, some of the lists may be empty.
    private List<Fault> ChooseFaults(int seed, int number, Random random)
    {
        if (Pairs.Count == 0)
        {
            return [Rotate<Fault>([.. _scenarios, .. _singleFaults], seed, number)];
        }

        if (number % 2 == 0)
        {
            return [Rotate(number % 4 == 2 && _scenarios.Length > 0 ? _scenarios : _singleFaults, seed, number / 4)];
        }

        var (first, second) = Rotate(Pairs, seed, number / 2);
        return random.Next(2) == 0 ? [first, second] : [second, first];
    }

    // A run of 300 trials has 150 pairs. The next seed continues roughly where that run ends.
    private static T Rotate<T>(IReadOnlyList<T> all, int seed, int index) => all[(int)(((seed * 149L) + index) % all.Count)];

    private static bool AreCompatible(Fault one, Fault other)
    {
        Fault[] both = [one, other];
        return TrialGenerator.GetSecurityModes(both).Count > 0
            && !(both.Any(f => f.NeedsLoopback) && both.Any(f => f.UsesNamespaces || f.UsesDiscovery))
            && (one != other || RepeatableFaults.Contains(one))
            && both.Count(f => f.EtcdArguments.Count > 0) <= 1;
    }

    private ClusterPlan CreateClusterPlan(List<Fault> chosen, Random random)
    {
        var minMembers = chosen.Max(f => f.MinMembers);
        var size = chosen[0].NeedsSingleMember || (chosen.Count == 1 && minMembers == 1 && random.Next(4) == 0)
            ? 1 : Sizes[random.Next(Sizes.Length)];
        var securityModes = TrialGenerator.GetSecurityModes(chosen);
        var release = chosen.Select(f => f.InitialRelease).FirstOrDefault(r => r is not null) ?? _releases[random.Next(_releases.Count)];
        return new ClusterPlan(
            [.. Enumerable.Repeat(release, size)],
            securityModes[random.Next(securityModes.Count)],
            chosen.Exists(f => f.UsesNamespaces),
            [.. chosen.SelectMany(f => f.EtcdArguments)])
        {
            HasSmallDisk = chosen.Exists(f => f.UsesSmallDisk),
            UsesPeerRelays = chosen.Exists(f => f.UsesPeerRelays),
            HasExpiringPeerCertificates = chosen.Exists(f => f.HasExpiringPeerCertificates),
        };
    }

    private static T[] Shuffle<T>(IReadOnlyList<T> all)
    {
        T[] shuffled = [.. all];
        new Random(1).Shuffle(shuffled);
        return shuffled;
    }
}
