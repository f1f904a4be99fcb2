using System.Globalization;
using EtcdProbeExporter.Campaign.Clusters;
using EtcdProbeExporter.Campaign.Faults;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Campaign.Episodes;

/// <summary>A fault and its random parameters.</summary>
internal sealed record PlannedFault(Fault Fault, Victim Preferred, int Seed, TimeSpan Hold);

/// <summary>The plan of one trial. Every choice that can be made in advance is derived from the seed.</summary>
internal sealed record EpisodePlan(int Seed, int Number, ClusterPlan Cluster, IReadOnlyList<PlannedFault> Faults)
{
    public TimeSpan Interval { get; init; }

    public TimeSpan Timeout { get; init; }

    /// <summary>Whether the faults overlap, starting one second apart. If false, each is repaired before the next is injected.</summary>
    public bool Together { get; init; }

    /// <summary>Whether the trial runs Prometheus and Alertmanager with the shipped rules.</summary>
    public bool Alerting { get; init; }

    /// <summary>The time within which the exporter must report a change.</summary>
    public TimeSpan Bound => Timeout + (2 * Interval) + TimeSpan.FromSeconds(1);

    /// <summary>The duration of concurrent faults, which is the longest of their individual durations.</summary>
    public TimeSpan HoldOfAll => Faults.Max(HoldOf);

    /// <summary>Returns how long to hold a fault. A momentary fault is given time to be detected and, with alerting, to page.</summary>
    public TimeSpan HoldOf(PlannedFault fault) =>
        fault.Fault.Momentary ? ((Alerting ? 2 : 1) * Bound) + TimeSpan.FromSeconds(2)
            : Alerting && fault.Fault.HeldForAlerts > fault.Hold ? fault.Fault.HeldForAlerts
            : fault.Hold;

    public bool Heavy => Faults.Any(f => f.Fault.Heavy);

    /// <summary>Whether the exporter's user lacks permission to call Status.</summary>
    public bool StatusWithheld => Cluster.Releases.Contains(EtcdRelease.StatusForRoot)
        && (Cluster.Security == Security.Auth || Faults.Any(f => f.Fault.DemandsLogin));

    public bool Discovers => Cluster.Habits.HasFlag(SiteHabits.AdvertisesLocalhost) || Faults.Any(f => f.Fault.Discovers);

    /// <summary>The share of the concurrency budget that the trial uses, out of <see cref="Units"/>.</summary>
    public int Cost => Heavy ? Units : (Alerting ? 2 : 0) + Cluster.Members switch { 1 => 2, 3 => 3, _ => 4 };

    public const int Units = CampaignOptions.DefaultUnits;

    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{Cluster}; interval {Interval.TotalSeconds} s, timeout {Timeout.TotalSeconds} s; "
            + $"{string.Join(Together ? " with " : ", then ", Faults.Select(f => f.Fault.Name))}{(Alerting ? "; alerts" : "")}");
}
