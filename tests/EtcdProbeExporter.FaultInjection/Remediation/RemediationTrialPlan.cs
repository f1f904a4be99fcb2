using EtcdProbeExporter.FaultInjection.Trials;

namespace EtcdProbeExporter.FaultInjection.Remediation;

/// <summary>When the second fault is injected.</summary>
internal enum FaultTiming
{
    /// <summary>There is no second fault.</summary>
    None,

    /// <summary>One second after the first fault.</summary>
    Concurrent,

    /// <summary>Several seconds after the first fault, whether or not it has been repaired.</summary>
    Delayed,

    /// <summary>Several seconds after recovery from the first fault.</summary>
    AfterRecovery,
}

/// <summary>The plan of a trial in which only the automated operator repairs faults.</summary>
/// <param name="Trial">The cluster, the faults and the exporter's settings.</param>
/// <param name="Timing">When the second fault is injected.</param>
/// <param name="Gap">The delay before the second fault.</param>
internal sealed record RemediationTrialPlan(TrialPlan Trial, FaultTiming Timing, TimeSpan Gap)
{
    public override string ToString()
    {
        var faults = string.Join(
            Timing switch
            {
                FaultTiming.Concurrent => " with ",
                FaultTiming.Delayed => FormattableString.Invariant($", {Gap.TotalSeconds:0} s later "),
                _ => FormattableString.Invariant($", {Gap.TotalSeconds:0} s after recovery "),
            },
            Trial.Faults.Select(f => f.Fault.Name));
        return FormattableString.Invariant(
            $"{Trial.Cluster}; interval {Trial.Interval.TotalSeconds} s, timeout {Trial.Timeout.TotalSeconds} s; {faults}");
    }
}
