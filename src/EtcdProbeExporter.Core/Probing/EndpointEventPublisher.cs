using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Probing;

/// <summary>Passes one endpoint's probe events to the observer, and logs changes in its probe outcomes and its kind.</summary>
internal sealed partial class EndpointEventPublisher(EndpointAddress address, ClusterContext cluster, ProbeObserver observer)
{
    private readonly ILogger _logger = cluster.LoggerFactory.CreateLogger(LogCategories.Probing);

    public void Publish(ProbeEvent probeEvent)
    {
        observer(address, probeEvent);
        if (probeEvent is not ProbeEvent.Finished { HasOutcomeChanged: true, Result: var result })
        {
            return;
        }

        if (result.Failure is { } reason)
        {
            Log.ProbeFailed(_logger, result.Operation.Label(), address.Label, cluster.Name, reason.Label(), result.Detail);
        }
        else
        {
            Log.ProbeRecovered(_logger, result.Operation.Label(), address.Label, cluster.Name);
        }
    }

    public void LogKindChange(EndpointKind? previous, EndpointKind kind)
    {
        if (kind != EndpointKind.Member)
        {
            Log.NotSingleMember(_logger, address.Label, cluster.Name, $"the endpoint {kind.Describe()}");
        }
        else if (previous is not null)
        {
            Log.SingleMember(_logger, address.Label, cluster.Name);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(115, LogLevel.Information, "endpoint is not a single etcd member")]
        public static partial void NotSingleMember(ILogger logger, string endpoint, string cluster, string explanation);

        [LoggerMessage(116, LogLevel.Information, "endpoint now points to a single etcd member")]
        public static partial void SingleMember(ILogger logger, string endpoint, string cluster);

        [LoggerMessage(102, LogLevel.Warning, "probe failed")]
        public static partial void ProbeFailed(
            ILogger logger, string operation, string endpoint, string cluster, string reason, string detail);

        [LoggerMessage(103, LogLevel.Information, "probe recovered")]
        public static partial void ProbeRecovered(ILogger logger, string operation, string endpoint, string cluster);
    }
}
