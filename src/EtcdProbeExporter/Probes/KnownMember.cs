using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Tracks the latest status, ID and member list reported by the server behind one endpoint. Probes write the state, and evaluations read it
/// on other threads.
/// </summary>
internal sealed class KnownMember(string endpoint, ClusterIdentity identity, ServerRecognition server)
{
    private volatile MemberSample? _sample;
    private volatile MemberListSight _list = MemberListSight.None;
    private ulong _lastId; // 0 means no member (raft's None).

    /// <summary>The endpoint's label.</summary>
    public string Endpoint => endpoint;

    public ServerRecognition Server => server;

    /// <summary>
    /// The latest status with its timestamps, or null if the latest Status request failed or the member has since become unresponsive.
    /// </summary>
    public MemberSample? Sample => _sample;

    /// <summary>The ID of the member that last responded, even if it is now unresponsive. Null if no member has ever responded.</summary>
    public ulong? LastId => Volatile.Read(ref _lastId) is not 0 and var id ? id : null;

    public MemberListSight List => _list;

    public void Keep(MemberSample? sample)
    {
        _sample = sample;
        Recognise(sample?.Status.ClusterId, sample?.Status.MemberId);
    }

    public void Recognise(ulong? clusterId, ulong? memberId)
    {
        if (clusterId is { } cluster)
        {
            identity.Shows(endpoint, cluster);
        }

        if (memberId is { } id)
        {
            Volatile.Write(ref _lastId, id);
        }
    }

    /// <summary>Records the result of a MemberList request.</summary>
    /// <param name="list">The member list, or null if the request failed.</param>
    /// <param name="isSilent">True if there was no response at all, not even an error.</param>
    /// <param name="sent">When the request was sent, on the monotonic clock.</param>
    /// <param name="now">When the request completed or failed.</param>
    public void Listed(IReadOnlyList<ClusterMember>? list, bool isSilent, TimeSpan sent, TimeSpan now)
    {
        _list = _list.After(list, isSilent, sent, now);
        server.Listed(list);
    }

    /// <summary>
    /// Discards the status if a later MemberList request got no response. MemberList is served from memory, so the status of a member that
    /// does not respond to it can no longer be trusted.
    /// </summary>
    public void ForgetStatusIfSilent()
    {
        if (_sample is { } sample && _list.SilentSince > sample.Received)
        {
            Interlocked.CompareExchange(ref _sample, null, sample);
        }
    }
}
