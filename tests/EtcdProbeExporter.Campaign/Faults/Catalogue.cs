using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Campaign.Faults;

/// <summary>Lists all faults and checks their prerequisites.</summary>
internal static class Catalogue
{
    public static IReadOnlyList<Fault> All { get; } =
    [
        .. ProcessFaults.All, .. DiskFaults.All, .. NetworkFaults.All, .. PathFaults.All, .. DataFaults.All, .. MembershipFaults.All,
        .. CredentialFaults.All, .. ExporterFaults.All,
    ];

    /// <summary>Returns the reason that a fault cannot be injected on this machine, or null if it can.</summary>
    public static string? Obstacle(Fault fault)
    {
        var missing = fault.Tools.Where(t => Tools.Find(t) is null && !File.Exists(t))
            .Concat(fault.Releases.Where(r => EtcdRelease.All.All(a => a.Name != r)).Select(r => "etcd " + r))
            .ToList();
        return missing.Count > 0 ? "needs " + string.Join(", ", missing)
            : fault.Namespaced && Environment.UserName != "root" ? "needs root"
            : null;
    }
}
