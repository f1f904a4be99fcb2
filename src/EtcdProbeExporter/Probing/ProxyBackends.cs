using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Probing;

/// <summary>
/// Distinguishes a gRPC proxy with some unresponsive members from one that serves nothing. The proxy sends each request to the next member,
/// even if that member is frozen. A few timeouts in a row are then expected and say nothing about the next request.
/// </summary>
internal static class ProxyBackends
{
    /// <summary>The number of consecutive timeouts after which an operation no longer shows that some member works.</summary>
    private const int MaxTimeouts = 5;

    /// <summary>
    /// The same limit for puts alone. It is higher because a periodic probe can reach the same member of the rotation many times in a row.
    /// </summary>
    private const int MaxPutTimeouts = 10;

    /// <summary>Computes <see cref="EndpointSnapshot.HasWorkingBackend"/> for each endpoint.</summary>
    /// <param name="clusterOperations">The cluster probe's operations, which count for a proxy if it is the only endpoint.</param>
    public static IReadOnlyList<EndpointSnapshot> Mark(
        IReadOnlyList<EndpointSnapshot> endpoints, IReadOnlyList<OperationSnapshot> clusterOperations) =>
    [
        .. endpoints.Select(e => e is { Kind: EndpointKind.Proxy, MemberListUnresponsiveSince: null }
            && e.Operations.Concat(endpoints.Count == 1 ? clusterOperations : [])
                .Any(o => o.Operation is ProbeOperation.Put or ProbeOperation.Get && HasSucceededRecently(o, MaxTimeouts))
            ? e with { HasWorkingBackend = true } : e),
    ];

    /// <summary>Returns whether some puts succeed through a proxy, even if the latest ones timed out.</summary>
    public static bool AcceptSomeWrites(IReadOnlyList<EndpointSnapshot> endpoints, IReadOnlyList<OperationSnapshot> clusterOperations) =>
        endpoints.Any(e => e.HasWorkingBackend && e.Operations.Concat(endpoints.Count == 1 ? clusterOperations : [])
            .Any(o => o.Operation == ProbeOperation.Put && HasSucceededRecently(o, MaxPutTimeouts)));

    private static bool HasSucceededRecently(OperationSnapshot operation, int maxTimeouts) =>
        operation.Last is not null && operation.TimeoutsSinceSuccess < maxTimeouts;
}
