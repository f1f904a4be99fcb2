using EtcdProbeExporter.Diagnostics.Checks.Lifecycle;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>Finds the cause of a fault that an incident or the journal has recorded.</summary>
internal static class RecordedCauses
{
    /// <summary>An open incident looks up its causes many times per evaluation.</summary>
    private static readonly ILookup<string, Cause> ByName =
        CauseCatalog.Endpoint.Concat(CauseCatalog.Cluster).Concat(CauseCatalog.Degradation).ToLookup(definition => definition.Name);

    /// <summary>Returns the definition that matches a recorded fault, or null if it names no known cause.</summary>
    /// <param name="alert">The alert name that was recorded with the fault.</param>
    /// <param name="state">The state of the endpoint, or null for a cluster-wide fault.</param>
    public static Cause? Find(string? name, string alert, EndpointState? state)
    {
        // A recorded fault is one uninterrupted period, in which such a member was simply down.
        if (name == StartupCauses.RestartingRepeatedly.Name)
        {
            return ProcessCauses.Down;
        }

        // Several definitions can share a name. The alert tells them apart, and then the state.
        return ByName[name ?? ""]
            .OrderByDescending(definition => definition.Alert.Name == alert)
            .ThenByDescending(definition => definition.State == state)
            .FirstOrDefault();
    }
}
