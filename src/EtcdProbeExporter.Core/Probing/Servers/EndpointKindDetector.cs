using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Probing.Servers;

/// <summary>
/// Detects the <see cref="EndpointKind"/> of an endpoint from its member list and from the member IDs seen on each connection. etcd's
/// response headers always identify the member (server/etcdserver/api/v3rpc/header.go). The gRPC proxy forwards the header of whichever
/// member served the request and returns a member list without IDs (server/proxy/grpcproxy/cluster.go). kine provides IDs in neither. This
/// class is thread-safe.
/// </summary>
/// <param name="authority">The host and port of the endpoint.</param>
internal sealed class EndpointKindDetector(string authority, Action<EndpointKind?, EndpointKind> onKindChanged)
{
    /// <summary>
    /// The number of recent connections that are considered. A member's own address that briefly reached another member, as with a stale
    /// DNS record, is classified as a member again after at most this many connections.
    /// </summary>
    public const int MaxTrackedConnections = 4;

    private readonly Lock _lock = new();
    private readonly List<Observation> _observations = []; // Ordered by each connection's first response.
    private ulong? _lastMemberId;
    private bool _hasIds = true;
    private IReadOnlyList<ClusterMember>? _members; // Null until the first MemberList request completes.
    private IReadOnlyList<ClusterMember> _peers = []; // The latest earlier list with a member that the endpoint has reached.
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

    /// <summary>Records the member that last responded. The endpoint has reached it, even if the connection is not known.</summary>
    public void RecordLastMember(ulong memberId)
    {
        lock (_lock)
        {
            if (memberId == _lastMemberId)
            {
                return; // Fast path: nothing has changed.
            }
        }

        Update(() => _lastMemberId = memberId);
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

        Update(() =>
        {
            _peers = _members is not null && CountReached(_members) > 0 ? _members : _peers;
            _members = members ?? _members ?? [];
        });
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

            previous = _kind;
            current = kind;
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

        if (RemainsGateway(_members))
        {
            return EndpointKind.Gateway;
        }

        // Replacing a member also changes the ID. In that case, however, no list contains both. The old ID returns only if the member
        // gets its old data or its old bootstrap flags back, and then at its own address.
        var alternates = HasIdReappeared() && !ClusterMember.IsOwnAddress(authority, _members);
        return alternates || CountReached(_members) > 1 ? EndpointKind.Gateway : EndpointKind.Member;
    }

    /// <summary>A load balancer remains one, even if it keeps to one member or the members that it reached are removed.</summary>
    private bool RemainsGateway(IReadOnlyList<ClusterMember> members)
    {
        var wasGateway = _kind == EndpointKind.Gateway || CountReached(_peers) > 1;
        return wasGateway && !ClusterMember.IsOwnAddress(authority, members);
    }

    private int CountReached(IReadOnlyList<ClusterMember> members) =>
        members.Count(m => m.Id == _lastMemberId || _observations.Exists(s => s.MemberId == m.Id));

    /// <summary>Returns whether a connection reached an earlier member again, after another had reached a different one.</summary>
    private bool HasIdReappeared()
    {
        for (var i = 2; i < _observations.Count; i++)
        {
            var id = _observations[i].MemberId;
            if (id != _observations[i - 1].MemberId && _observations.Take(i - 1).Any(earlier => earlier.MemberId == id))
            {
                return true;
            }
        }

        return false;
    }

    private readonly record struct Observation(int Connection, ulong MemberId, bool HasMemberChanged);
}
