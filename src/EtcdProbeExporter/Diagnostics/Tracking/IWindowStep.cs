using EtcdProbeExporter.Etcd.Sampling;

namespace EtcdProbeExporter.Diagnostics.Tracking;

/// <summary>A proposed step whose text is written in each evaluation, because a degradation outlives its evidence.</summary>
internal interface IWindowStep
{
    /// <summary>Returns the template of the step.</summary>
    /// <param name="window">The current window. The leader may have changed since the step was proposed.</param>
    /// <param name="grownWork">The client work that may exhaust the resource, or null.</param>
    string Format(ClusterWindow window, Signal? grownWork);
}
