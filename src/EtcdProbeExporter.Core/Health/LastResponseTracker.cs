using System.Collections.Immutable;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Health;

/// <summary>Keeps the <see cref="LastResponse"/> of each endpoint.</summary>
internal sealed class LastResponseTracker
{
    /// <summary>The responses by authority, because a reload can rename an endpoint.</summary>
    public ImmutableDictionary<string, LastResponse> Responses { get; private set; } = ImmutableDictionary<string, LastResponse>.Empty;

    /// <param name="restore">The latest restore or rollback, or null if there has been none.</param>
    public void Update(IReadOnlyList<EndpointHealth> endpoints, ClusterView view, RecordedRestore? restore)
    {
        foreach (var endpoint in endpoints)
        {
            if (endpoint.Metadata is { } metadata)
            {
                Record(endpoint, metadata.ClusterId, view, restore);
            }
        }

        // Discovery replaces endpoints, for example when a pod gets a new address.
        if (Responses.Count > endpoints.Count)
        {
            Responses = Responses.RemoveRange(Responses.Keys.Except(endpoints.Select(endpoint => endpoint.Probes.Address.Authority)));
        }
    }

    public void Clear() => Responses = Responses.Clear();

    private void Record(EndpointHealth endpoint, ulong clusterId, ClusterView view, RecordedRestore? restore)
    {
        var authority = endpoint.Probes.Address.Authority;
        var last = Responses.GetValueOrDefault(authority) ?? new LastResponse(clusterId);
        var member = clusterId == view.MainClusterId ? view.MemberList?.FirstOrDefault(endpoint.PointsTo) : null;
        Responses = Responses.SetItem(authority, new LastResponse(clusterId)
        {
            FormerClusterId = last.ClusterId == clusterId ? last.FormerClusterId : last.ClusterId,
            Member = member ?? last.Member,
            FollowedRestore = restore is not null && HasSucceededSince(restore.At, endpoint) ? restore : last.FollowedRestore,
        });
    }

    // A watch can succeed without a response, because etcd reuses the revisions of the events that it delivered before a rollback.
    private static bool HasSucceededSince(DateTimeOffset time, EndpointHealth endpoint) =>
        endpoint.Probes.Operations.Any(request => request.Operation != ProbeOperation.Watch && request.LastSuccessAtUtc >= time);
}
