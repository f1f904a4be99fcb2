using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.MemberMetrics;

namespace EtcdProbeExporter.Probing.Servers;

/// <summary>
/// Tracks the latest status, ID and member list reported by the server behind one endpoint. Probes write the state, and evaluations read it
/// on other threads.
/// </summary>
internal sealed class MemberTracker(EndpointAddress address, ClusterIdentity identity, EndpointKindDetector kindDetector)
{
    private volatile StatusSample? _sample;
    private volatile MemberListResult _memberList = MemberListResult.None;
    private volatile bool _isFirstStatusComplete;
    private ulong _lastId; // 0 means no member (raft's None).

    /// <summary>The endpoint's label.</summary>
    public string Endpoint { get; } = address.Label;

    public string Authority { get; } = address.Authority;

    public EndpointKindDetector KindDetector => kindDetector;

    /// <summary>
    /// The latest status with its timestamps, or null if the latest Status request failed or the member has since become unresponsive.
    /// It is also null if another probe has found that the cluster was replaced, or the member would seem to remain in the old cluster.
    /// </summary>
    public StatusSample? Sample => _sample is { } sample && !identity.IsSuperseded(Authority, sample.Status.ClusterId) ? sample : null;

    /// <summary>The ID of the member that last responded, even if it is now unresponsive. Null if no member has ever responded.</summary>
    public ulong? LastId
    {
        get
        {
            var id = Volatile.Read(ref _lastId);
            return id == 0 ? null : id;
        }
    }

    public MemberListResult MemberList => _memberList;

    /// <inheritdoc cref="EndpointSnapshot.IsFirstStatusComplete"/>
    public bool IsFirstStatusComplete => _isFirstStatusComplete;

    /// <summary>Returns the history of the member's own metrics, without samples that came from another member.</summary>
    public MemberMetricsHistory GetMetrics(MemberMetricsStore store) => store.Get(Endpoint).Verify(LastId);

    public void RecordStatus(StatusSample? sample)
    {
        _sample = sample;
        RecordIds(sample?.Status.ClusterId, sample?.Status.MemberId);
        _isFirstStatusComplete = true;
    }

    public void RecordIds(ulong? clusterId, ulong? memberId)
    {
        if (clusterId is { } cluster)
        {
            identity.Record(Authority, cluster);
        }

        if (memberId is { } id)
        {
            // The kind changes first. Otherwise, a load balancer that has moved would look like a second address of its new member.
            kindDetector.RecordLastMember(id);
            Volatile.Write(ref _lastId, id);
        }
    }

    /// <summary>Records the result of a MemberList request.</summary>
    /// <param name="members">The member list, or null if the request failed.</param>
    /// <param name="isUnresponsive">True if there was no response at all, not even an error.</param>
    /// <param name="sentAt">When the request was sent, on the monotonic clock.</param>
    /// <param name="now">When the request completed or failed.</param>
    public void RecordMemberList(IReadOnlyList<ClusterMember>? members, bool isUnresponsive, Instant sentAt, Instant now)
    {
        _memberList = _memberList.Update(members, isUnresponsive, sentAt, now);
        kindDetector.RecordMemberList(members);
    }

    /// <summary>
    /// Discards the status if a later MemberList request got no response. MemberList is served from memory, so the status of a member that
    /// does not respond to it can no longer be trusted.
    /// </summary>
    public void ClearStatusIfUnresponsive()
    {
        if (_sample is { } sample && _memberList.UnresponsiveSince is { } since && since > sample.ReceivedAt)
        {
            Interlocked.CompareExchange(ref _sample, null, sample);
        }
    }
}
