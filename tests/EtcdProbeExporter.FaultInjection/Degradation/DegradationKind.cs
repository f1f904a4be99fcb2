using EtcdProbeExporter.FaultInjection.Clusters;
using EtcdProbeExporter.FaultInjection.Faults;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Load;

namespace EtcdProbeExporter.FaultInjection.Degradation;

/// <summary>Defines a degradation and its requirements.</summary>
/// <param name="Name">The name used in reports and with --faults.</param>
/// <param name="PrepareAsync">Chooses the severity and prepares the cluster. It runs before the exporter starts.</param>
internal sealed record DegradationKind(string Name, Func<DegradationContext, Task<PreparedDegradation>> PrepareAsync)
{
    public IReadOnlyList<Victim> Victims { get; init; } = [Victim.Leader, Victim.Follower];

    /// <summary>Returns the cycle of the fault, or null for a steady fault. By default, a third of the trials are intermittent.</summary>
    public Func<Random, FaultPeriod?> ChoosePeriod { get; init; } = random =>
        random.Next(3) == 0 ? new FaultPeriod(TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(random.Next(20, 31))) : null;

    /// <summary>The heartbeat and election flags, or null to choose between those of etcd and k3s.</summary>
    public IReadOnlyList<string>? Timing { get; init; }

    public IReadOnlyList<string> EtcdArguments { get; init; } = [];

    public IReadOnlyList<string> RequiredTools { get; init; } = [];

    public bool UsesNamespaces { get; init; }

    public bool UsesPeerRelays { get; init; }

    /// <summary>Whether the fault keeps one CPU busy.</summary>
    public bool SaturatesCpu { get; init; }

    /// <summary>The reason that the fault cannot be injected on this machine, or null if it can.</summary>
    public string? SkipReason => Requirements.GetSkipReason(UsesNamespaces ? [.. RequiredTools, Requirements.Root] : RequiredTools);
}

/// <summary>Gives a degradation access to the trial's cluster.</summary>
/// <param name="Cluster">The running cluster.</param>
/// <param name="Leader">The leader at the start of the trial.</param>
/// <param name="Victims">The members to degrade.</param>
/// <param name="Random">The source of the severity.</param>
internal sealed record DegradationContext(TrialCluster Cluster, EtcdMember Leader, IReadOnlyList<EtcdMember> Victims, Random Random)
{
    /// <summary>Returns a value between the bounds whose logarithm is uniformly distributed.</summary>
    public int ChooseSeverity(int min, int max) => (int)(min * Math.Pow((double)max / min, Random.NextDouble()));
}

/// <summary>A degradation that is ready to be injected.</summary>
/// <param name="Severity">A description of the chosen severity.</param>
/// <param name="Expected">The diagnosis that the exporter must report.</param>
/// <param name="InjectAsync">Injects the fault and returns the function that reverts it. It is called once per cycle.</param>
internal sealed record PreparedDegradation(string Severity, ExpectedDiagnosis Expected, Func<Task<RepairAction>> InjectAsync)
{
    /// <summary>Additional writes that run for the whole trial, so that the load does not change at the onset.</summary>
    public WriteLoad? SteadyLoad { get; init; }
}
