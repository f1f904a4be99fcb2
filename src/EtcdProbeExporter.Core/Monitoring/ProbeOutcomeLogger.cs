using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Monitoring;

/// <summary>Writes one log line when a probe starts to fail, fails for another reason or recovers.</summary>
internal sealed partial class ProbeOutcomeLogger(string cluster, ILoggerFactory loggerFactory)
{
    private readonly ILogger _logger = loggerFactory.CreateLogger(LogCategories.Probing);

    /// <param name="endpoint">The endpoint that the event concerns, or null for the cluster probe.</param>
    public void Write(EndpointAddress? endpoint, ProbeEvent probeEvent)
    {
        if (probeEvent is not ProbeEvent.Finished { HasOutcomeChanged: true, Result: var result })
        {
            return;
        }

        var operation = result.Operation.Label();
        switch (endpoint, result.Failure)
        {
            case (null, null):
                Log.ClusterProbeRecovered(_logger, operation, cluster);
                break;
            case (null, { } reason):
                Log.ClusterProbeFailed(_logger, operation, cluster, reason.Label(), result.Detail);
                break;
            case ({ } address, null):
                Log.ProbeRecovered(_logger, operation, address.Label, cluster);
                break;
            case ({ } address, { } reason):
                Log.ProbeFailed(_logger, operation, address.Label, cluster, reason.Label(), result.Detail);
                break;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(102, LogLevel.Warning, "probe failed")]
        public static partial void ProbeFailed(
            ILogger logger, string operation, string endpoint, string cluster, string reason, string detail);

        [LoggerMessage(103, LogLevel.Information, "probe recovered")]
        public static partial void ProbeRecovered(ILogger logger, string operation, string endpoint, string cluster);

        [LoggerMessage(104, LogLevel.Error, "cluster probe failed")]
        public static partial void ClusterProbeFailed(ILogger logger, string operation, string cluster, string reason, string detail);

        [LoggerMessage(105, LogLevel.Information, "cluster probe recovered")]
        public static partial void ClusterProbeRecovered(ILogger logger, string operation, string cluster);
    }
}
