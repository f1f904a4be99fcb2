using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace EtcdProbeExporter.Tests.Common;

/// <summary>Creates the dependencies that exporter components need in tests.</summary>
internal static class TestParts
{
    public static InternalErrors Errors() => new(TimeProvider.System, NullLogger.Instance);

    public static SupervisedPart Part(InternalErrors errors) => new(errors, ExporterPart.Probe, "test");

    /// <summary>Creates the context of a cluster that is probed without certificates.</summary>
    public static ClusterContext Context(ClusterConfiguration cluster, TimeProvider? time = null, ILoggerFactory? loggers = null) => new()
    {
        Configuration = cluster,
        Credentials = ClusterCredentials.Open(cluster, loggers?.CreateLogger(LogCategories.Etcd) ?? NullLogger.Instance).Credentials!,
        Exporter = 1,
        Time = time ?? TimeProvider.System,
        LoggerFactory = loggers ?? NullLoggerFactory.Instance,
        Errors = Errors(),
    };
}
