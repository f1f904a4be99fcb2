using EtcdProbeExporter.FaultInjection.Clusters;
using EtcdProbeExporter.FaultInjection.Faults;

namespace EtcdProbeExporter.FaultInjection.Trials;

/// <summary>Generates trial plans. The same seed, trial number, faults and available releases always produce the same plan.</summary>
internal sealed class TrialGenerator(IReadOnlyList<Fault> faults, IReadOnlyList<string> releases, bool alerting)
{
    private static readonly (string, string)[] MixedReleases = [("3.4", "3.5"), ("3.5", "3.6"), ("3.6", "3.7")];

    private static readonly double[] Intervals = [0.5, 1, 1, 1, 2, 5];

    private static readonly double[] Timeouts = [1, 2, 3, 5];

    /// <summary>The time that EtcdEndpointDown, the slowest alert that most faults require, needs with the shortened rules.</summary>
    private static readonly TimeSpan AlertingDuration = TimeSpan.FromSeconds(30);

    /// <summary>The same time at the default settings: 16 s to detect the fault, 30 s of <c>for</c>, and delivery.</summary>
    private static readonly TimeSpan AlertingDurationAtDefaults = TimeSpan.FromSeconds(55);

    /// <summary>The time for a condition to set in, to be detected, and to outlast the range of its alert.</summary>
    private static readonly TimeSpan AgreementDuration = TimeSpan.FromSeconds(35);

    public TrialPlan CreatePlan(int seed, int number)
    {
        var random = new Random(unchecked((seed * 1_000_003) + number));
        var (usesDefaults, alerts) = (TrialPlan.UsesDefaults(number), alerting && number % 3 == 2);

        // The shortened forecast rules fit a day into six seconds, which is a single probe at the default interval.
        var eligible = faults.Where(f => !(usesDefaults && alerts && f.MinAlertingDuration > TimeSpan.Zero)).ToList();
        if (eligible.Count == 0)
        {
            (eligible, alerts) = ([.. faults], false);
        }

        var chosen = new List<Fault> { ChooseWeighted(eligible, random) };
        var faultCount = random.NextDouble() switch { < 0.6 => 1, < 0.9 => 2, _ => 3 };
        while (chosen.Count < faultCount && GetCompatibleFaults(eligible, chosen) is { Count: > 0 } compatible)
        {
            chosen.Add(ChooseWeighted(compatible, random));
        }

        var intervals = Intervals.Where(i => !alerts || i <= 1).ToList();
        var interval = usesDefaults ? TrialPlan.DefaultInterval : TimeSpan.FromSeconds(intervals[random.Next(intervals.Count)]);
        var timeouts = Timeouts.Where(t => t <= interval.TotalSeconds * 10).ToList();
        var timeout = usesDefaults ? TrialPlan.DefaultTimeout : TimeSpan.FromSeconds(timeouts[random.Next(timeouts.Count)]);
        var deadline = timeout + (2 * interval) + TimeSpan.FromSeconds(1);
        var minDuration = !alerts ? deadline + TimeSpan.FromSeconds(3) : usesDefaults ? AlertingDurationAtDefaults : AlertingDuration;
        var cluster = CreateClusterPlan(chosen, random);
        cluster = cluster with { Quirks = ChooseQuirks(cluster, chosen, new Random(unchecked((seed * 1_000_003) - number - 1))) };
        return new TrialPlan(
            seed, number, cluster, [.. chosen.Select(f =>
                new PlannedFault(
                    f, (TargetRole)random.Next(3), random.Next(), minDuration + (random.NextDouble() * TimeSpan.FromSeconds(5))))])
        {
            Interval = interval,
            Timeout = timeout,
            // A member has at most one fault at a time.
            IsConcurrent = random.Next(2) == 0 && chosen.Count > 1 && cluster.MemberCount >= chosen.Count,
            HasAlerting = alerts,
            ChecksAgreement = alerts,
        };
    }

    /// <summary>Returns a plan that holds only the fault with the given index, and checks that the views agree with the alerts.</summary>
    public TrialPlan CreateAgreementPlan(int seed, int number)
    {
        var random = new Random(unchecked((seed * 1_000_003) + number));
        var fault = faults[number % faults.Count];
        var duration = fault.MinAlertingDuration > AgreementDuration ? fault.MinAlertingDuration : AgreementDuration;
        var cluster = CreateClusterPlan([fault with { MinMembers = Math.Max(3, fault.MinMembers) }], random);
        return new TrialPlan(seed, number, cluster, [new PlannedFault(fault, (TargetRole)random.Next(3), random.Next(), duration)])
        {
            Interval = TimeSpan.FromSeconds(1),
            Timeout = TimeSpan.FromSeconds(3),
            ChecksAgreement = true,
        };
    }

    private static List<Fault> GetCompatibleFaults(List<Fault> eligible, List<Fault> chosen) => chosen.Exists(f => f.IsExclusive)
        ? []
        : [.. eligible.Where(
            f => !f.IsExclusive && !chosen.Contains(f) && GetSecurityModes([.. chosen, f]).Count > 0 && AreCompatible([.. chosen, f]))];

    // A relay fronts a single member, and member discovery would bypass it.
    private static bool AreCompatible(List<Fault> chosen) =>
        !(chosen.Exists(f => f.NeedsLoopback) && chosen.Exists(f => f.UsesNamespaces || f.UsesDiscovery))
        && chosen.Count(f => f.NeedsLoopback) <= 1;

    private ClusterPlan CreateClusterPlan(List<Fault> chosen, Random random)
    {
        int[] sizes = [1, 1, 3, 3, 3, 3, 3, 5, 5];
        var allowedSizes = sizes.Where(s => s >= chosen.Max(f => f.MinMembers)).ToList();
        var size = allowedSizes[random.Next(allowedSizes.Count)];
        var securityModes = GetSecurityModes(chosen);
        var security = securityModes[random.Next(securityModes.Count)];
        var requiredRelease = chosen.Select(f => f.InitialRelease).FirstOrDefault(r => r is not null);
        var release = releases[random.Next(releases.Count)];
        var releasePairs = MixedReleases.Where(m => releases.Contains(m.Item1) && releases.Contains(m.Item2)).ToList();
        var releasePair = random.NextDouble() < 0.15 && releasePairs.Count > 0
            ? releasePairs[random.Next(releasePairs.Count)] : (release, release);
        return new ClusterPlan(
            [.. Enumerable.Range(0, size).Select(i => requiredRelease ?? (i % 2 == 0 ? releasePair.Item1 : releasePair.Item2))],
            security,
            chosen.Exists(f => f.UsesNamespaces),
            [.. chosen.SelectMany(f => f.EtcdArguments).Distinct()])
        {
            UsesPeerRelays = chosen.Exists(f => f.UsesPeerRelays),
            HasExpiringPeerCertificates = chosen.Exists(f => f.HasExpiringPeerCertificates),
        };
    }

    // Quirks use a separate random sequence, so that they do not change the faults that a seed and trial number produce.
    private static DeploymentQuirks ChooseQuirks(ClusterPlan cluster, List<Fault> chosen, Random random)
    {
        var applicable = new Dictionary<DeploymentQuirks, bool>
        {
            [DeploymentQuirks.NoFsync] = !cluster.Releases.Contains("3.4") && !chosen.Exists(DiskFaults.All.Contains)
                && !chosen.Exists(DegradationFaults.All.Contains),
            [DeploymentQuirks.NoQuota] = !chosen.SelectMany(f => f.EtcdArguments).Any(a => a.Contains("quota", StringComparison.Ordinal)),
            [DeploymentQuirks.IssuingCa] = cluster.Security == SecurityMode.Tls,
            [DeploymentQuirks.AdvertisesLocalhost] = cluster is { Security: SecurityMode.Plain, UsesNamespaces: false }
                && chosen.TrueForAll(f => !f.NeedsLoopback && !f.UsesDiscovery && !MembershipFaults.All.Contains(f)),
            [DeploymentQuirks.ScrapedTwice] = true,
        };
        return applicable.Where(quirk => random.NextDouble() < 0.25 && quirk.Value)
            .Aggregate(DeploymentQuirks.None, (all, quirk) => all | quirk.Key);
    }

    // Plain is listed twice, so that it is selected as often as the other two modes combined.
    public static IReadOnlyList<SecurityMode> GetSecurityModes(IReadOnlyList<Fault> chosen) =>
    [
        .. new[] { SecurityMode.Plain, SecurityMode.Plain, SecurityMode.Tls, SecurityMode.Auth }.Where(
            s => chosen.All(f => f.SecurityModes.Count == 0 || f.SecurityModes.Contains(s))),
    ];

    private static Fault ChooseWeighted(IReadOnlyList<Fault> faults, Random random)
    {
        var remaining = random.Next(faults.Sum(f => f.Weight));
        return faults.First(f => (remaining -= f.Weight) < 0);
    }
}
