using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Probing;

/// <summary>
/// Detects the <see cref="EndpointKind"/> of an endpoint from its member list and from the member IDs seen on each connection. etcd's
/// response headers always identify the member (server/etcdserver/api/v3rpc/header.go). The gRPC proxy forwards the header of whichever
/// member served the request and returns a member list without IDs (server/proxy/grpcproxy/cluster.go). kine provides IDs in neither. This
/// class is thread-safe.
/// </summary>
internal sealed class EndpointKindDetector(Action<EndpointKind?, EndpointKind> onKindChanged)
{
    /// <summary>
    /// The number of recent connections that are considered. An address that moved to another member only once is classified as a member
    /// again after this many connections.
    /// </summary>
    public const int MaxTrackedConnections = 4;

    private readonly Lock _lock = new();
    private readonly List<Observation> _observations = []; // Ordered by each connection's first response.
    private bool _hasIds = true;
    private IReadOnlyList<ClusterMember>? _members; // Null until the first MemberList request completes.
    private EndpointKind? _kind;

    /// <summary>The detected kind, or null until there is enough information.</summary>
    public EndpointKind? Kind
    {
        get
        {
            lock (_lock)
            {
                return _kind;
            }
        }
    }

    /// <summary>Records the member ID from a response header.</summary>
    /// <param name="connection">The connection number, which is unique for this endpoint.</param>
    /// <param name="memberId">The member ID, or 0 if the header has none.</param>
    public void RecordResponse(int connection, ulong memberId)
    {
        lock (_lock)
        {
            if (_hasIds && memberId != 0 && _observations.Contains(new Observation(connection, memberId, HasMemberChanged: false)))
            {
                return; // Fast path: nothing has changed.
            }
        }

        Update(() => Observe(connection, memberId));
    }

    private void Observe(int connection, ulong memberId)
    {
        _hasIds = memberId != 0;
        if (!_hasIds)
        {
            return;
        }

        var index = _observations.FindIndex(s => s.Connection == connection);
        if (index < 0)
        {
            _observations.Add(new Observation(connection, memberId, false));
            if (_observations.Count > MaxTrackedConnections)
            {
                _observations.RemoveAt(0);
            }
        }
        else if (_observations[index].MemberId != memberId)
        {
            _observations[index] = new Observation(connection, memberId, HasMemberChanged: true);
        }
    }

    /// <summary>
    /// Records which member responded. If the connection was replaced during the call, the response cannot be attributed to a connection
    /// and is ignored.
    /// </summary>
    /// <param name="connectionsBefore">The client's connection count before the call. The call itself may have opened the first
    /// connection.</param>
    /// <param name="response">The response metadata, or null if there was no response.</param>
    public void RecordResponse(EtcdClient client, int connectionsBefore, ResponseMetadata? response)
    {
        if (response is { } metadata && (metadata.MemberId == 0 || client.ConnectionCount == Math.Max(connectionsBefore, 1)))
        {
            RecordResponse(client.ConnectionId, metadata.MemberId);
        }
    }

    /// <param name="members">The member list, or null if the request failed or was denied.</param>
    public void RecordMemberList(IReadOnlyList<ClusterMember>? members)
    {
        lock (_lock)
        {
            if (members is not null && ReferenceEquals(members, _members))
            {
                return; // Fast path: nothing has changed.
            }
        }

        Update(() => _members = members ?? _members ?? []);
    }

    private void Update(Action update)
    {
        EndpointKind? previous;
        EndpointKind current;
        lock (_lock)
        {
            update();
            if (Classify() is not { } kind || kind == _kind)
            {
                return;
            }

            (previous, current) = (_kind, kind);
            _kind = kind;
        }

        onKindChanged(previous, current);
    }

    private EndpointKind? Classify()
    {
        if (!_hasIds)
        {
            return EndpointKind.Compatible;
        }

        if (_observations.Count == 0 || _members is null)
        {
            return null; // Without the member list, a proxy would briefly be misclassified as a member.
        }

        // One connection reaches only one process, unless a proxy routes individual requests.
        if (_observations.Exists(s => s.HasMemberChanged) || _members.Any(m => m.Id == 0))
        {
            return EndpointKind.Proxy;
        }

        return ReachesMultipleMembers() ? EndpointKind.Gateway : EndpointKind.Member;
    }

    // Replacing a member also changes the ID. In that case, however, the old ID never returns and is no longer in the member list.
    private bool ReachesMultipleMembers()
    {
        var ids = _observations.Select(s => s.MemberId).Distinct().ToList();
        var hasIdReappeared = _observations.Where(
            (s, i) => i > 1 && s.MemberId != _observations[i - 1].MemberId && _observations.Take(i - 1).Any(e => e.MemberId == s.MemberId))
                .Any();
        return ids.Count > 1 && (hasIdReappeared || ids.Count(id => _members!.Any(m => m.Id == id)) > 1);
    }

    private readonly record struct Observation(int Connection, ulong MemberId, bool HasMemberChanged);
}
