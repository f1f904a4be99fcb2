using EtcdProbeExporter.Diagnostics.Model;

namespace EtcdProbeExporter.Diagnostics.Tracking;

/// <summary>A proposed step whose text is written in each evaluation, because a degradation outlives its evidence.</summary>
internal interface IWindowStep
{
    /// <summary>Returns the template of the step, and the ID of the member to which it transfers leadership, if any.</summary>
    /// <param name="window">The current window. The leader may have changed since the step was proposed.</param>
    (string Template, ulong? Successor) Format(Finding finding, ClusterWindow window);
}
