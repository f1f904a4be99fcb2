using EtcdProbeExporter.Campaign.Clusters;
using EtcdProbeExporter.Campaign.Truth;

namespace EtcdProbeExporter.Campaign.Faults;

/// <summary>Reverts an injected fault.</summary>
internal delegate Task Repair();

/// <summary>Defines a fault that can be injected into a cluster or the exporter, with its requirements and expected alerts.</summary>
/// <param name="Name">The name used in reports and with --faults.</param>
/// <param name="Weight">The relative probability that the fault is selected.</param>
/// <param name="BeginAsync">Injects the fault and returns the function that reverts it.</param>
internal sealed record Fault(string Name, int Weight, Func<Scene, Task<Repair>> BeginAsync)
{
    public int LeastMembers { get; init; } = 1;

    /// <summary>The security modes that the fault supports, or an empty list for all modes.</summary>
    public IReadOnlyList<Security> Securities { get; init; } = [];

    /// <summary>Whether each member needs its own network namespace.</summary>
    public bool Namespaced { get; init; }

    /// <summary>Whether the fault puts a relay or proxy on loopback, which rules out network namespaces.</summary>
    public bool OnLoopback { get; init; }

    /// <summary>Whether peer traffic must go through loopback relays that can add latency.</summary>
    public bool RelaysPeers { get; init; }

    /// <summary>Whether members need peer certificates that expire within a day.</summary>
    public bool EndsPeerCertificates { get; init; }

    /// <summary>Whether the exporter must use member discovery.</summary>
    public bool Discovers { get; init; }

    /// <summary>Whether this must be the only fault in its trial. Remediation trials ignore this.</summary>
    public bool Alone { get; init; }

    /// <summary>Whether the fault needs the whole machine, so that no other trial can run concurrently.</summary>
    public bool Heavy { get; init; }

    /// <summary>Whether the fault takes minutes. --quick skips such faults.</summary>
    public bool Long { get; init; }

    /// <summary>Whether the fault is over as soon as the injection completes.</summary>
    public bool Momentary { get; init; }

    /// <summary>Whether the fault ends after a while without intervention, as a maintenance operation does.</summary>
    public bool EndsByItself { get; init; }

    /// <summary>Whether the injection itself is a long disruption. The automated operator does not wait for it to complete.</summary>
    public bool GoesOn { get; init; }

    /// <summary>The minimum duration in a trial with alerting, so that the fault's ticket has time to fire.</summary>
    public TimeSpan HeldForAlerts { get; init; }

    /// <summary>Whether the fault enables authentication.</summary>
    public bool DemandsLogin { get; init; }

    /// <summary>Additional command-line arguments for every member.</summary>
    public IReadOnlyList<string> Arguments { get; init; } = [];

    /// <summary>The etcd release that the cluster must start with, or null for any release.</summary>
    public string? Release { get; init; }

    /// <summary>The etcd releases that must be installed.</summary>
    public IReadOnlyList<string> Releases { get; init; } = [];

    public IReadOnlyList<string> Tools { get; init; } = [];

    /// <summary>Additional settings for the probe section of the exporter's configuration.</summary>
    public string Probe { get; init; } = "";

    /// <summary>Optional setup that runs after the cluster starts and before the exporter does.</summary>
    public Func<Scene, Task>? PrepareAsync { get; init; }

    /// <summary>The alerts that the fault triggers if it lasts long enough.</summary>
    public Alerts Alerts { get; init; } = Alerts.None;

    public override string ToString() => Name;
}
