namespace EtcdProbeExporter.Common;

/// <summary>
/// The log category of each component. The last segment is written to the <c>logger</c> field. Operators filter on that field, so the
/// names are constants instead of type names, which a refactoring could change.
/// </summary>
internal static class LogCategories
{
    /// <summary>Probe failures and recoveries, including those of the disk probe.</summary>
    public const string Probing = "EtcdProbeExporter.Probing";

    /// <summary>Connections to etcd and their credentials.</summary>
    public const string Etcd = "EtcdProbeExporter.Etcd";

    /// <summary>Changes in cluster state: leadership, split brain, consistency violations and restores.</summary>
    public const string Health = "EtcdProbeExporter.Health";

    /// <summary>Endpoints added or removed by member list discovery.</summary>
    public const string Discovery = "EtcdProbeExporter.Discovery";

    /// <summary>Writes to the journal file.</summary>
    public const string Journal = "EtcdProbeExporter.Journal";

    /// <summary>Configuration warnings, errors and reloads.</summary>
    public const string Configuration = "EtcdProbeExporter.Configuration";

    /// <summary>Reloads of the web configuration file.</summary>
    public const string Web = "EtcdProbeExporter.Web";

    /// <summary>Process startup.</summary>
    public const string Hosting = "EtcdProbeExporter.Hosting";

    /// <summary>Unexpected exceptions in any component.</summary>
    public const string InternalErrors = "EtcdProbeExporter.InternalErrors";
}
