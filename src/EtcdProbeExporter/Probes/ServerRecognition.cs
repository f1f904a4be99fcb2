using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Detects the <see cref="EndpointKind"/> of an endpoint from its member list and from the member IDs seen on each connection. etcd's
/// response headers always identify the member (server/etcdserver/api/v3rpc/header.go). The gRPC proxy forwards the header of whichever
/// member served the request and returns a member list without IDs (server/proxy/grpcproxy/cluster.go). kine provides IDs in neither. This
/// class is thread-safe.
/// </summary>
internal sealed class ServerRecognition(Action<EndpointKind?, EndpointKind> changed)
{
    /// <summary>
    /// The number of recent connections that are considered. An address that moved to another member only once is classified as a member
    /// again after this many connections.
    /// </summary>
    public const int ConnectionsRemembered = 4;

    private readonly Lock _lock = new();
    private readonly List<Sight> _sights = []; // Ordered by each connection's first response.
    private bool _hasIds = true;
    private IReadOnlyList<ClusterMember>? _list; // Null until the first MemberList request completes.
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
    public void Answered(int connection, ulong memberId)
    {
        lock (_lock)
        {
            if (_hasIds && memberId != 0 && _sights.Contains(new Sight(connection, memberId, Switched: false)))
            {
                return; // Fast path: nothing has changed.
            }
        }

        Change(() => Sees(connection, memberId));
    }

    private void Sees(int connection, ulong memberId)
    {
        _hasIds = memberId != 0;
        if (!_hasIds)
        {
            return;
        }

        var known = _sights.FindIndex(s => s.Connection == connection);
        if (known < 0)
        {
            _sights.Add(new Sight(connection, memberId, false));
            if (_sights.Count > ConnectionsRemembered)
            {
                _sights.RemoveAt(0);
            }
        }
        else if (_sights[known].MemberId != memberId)
        {
            _sights[known] = new Sight(connection, memberId, Switched: true);
        }
    }

    /// <summary>
    /// Records which member responded. If the connection was replaced during the call, the response cannot be attributed to a connection
    /// and is ignored.
    /// </summary>
    /// <param name="before">The client's connection count before the call. The call itself may have opened the first connection.</param>
    /// <param name="answer">The response metadata, or null if there was no response.</param>
    public void Answered(EtcdClient client, int before, ResponseFacts? answer)
    {
        if (answer is { } known && (known.MemberId == 0 || client.Connections == Math.Max(before, 1)))
        {
            Answered(client.ConnectionNumber, known.MemberId);
        }
    }

    /// <param name="list">The member list, or null if the request failed or was denied.</param>
    public void Listed(IReadOnlyList<ClusterMember>? list)
    {
        lock (_lock)
        {
            if (list is not null && ReferenceEquals(list, _list))
            {
                return; // Fast path: nothing has changed.
            }
        }

        Change(() => _list = list ?? _list ?? []);
    }

    private void Change(Action change)
    {
        EndpointKind? before;
        EndpointKind now;
        lock (_lock)
        {
            change();
            if (Recognise() is not { } kind || kind == _kind)
            {
                return;
            }

            (before, now) = (_kind, kind);
            _kind = kind;
        }

        changed(before, now);
    }

    private EndpointKind? Recognise()
    {
        if (!_hasIds)
        {
            return EndpointKind.Compatible;
        }

        if (_sights.Count == 0 || _list is null)
        {
            return null; // Without the member list, a proxy would briefly be misclassified as a member.
        }

        // One connection reaches only one process, unless a proxy routes individual requests.
        if (_sights.Exists(s => s.Switched) || _list.Any(m => m.Id == 0))
        {
            return EndpointKind.Proxy;
        }

        return LeadsToSeveral() ? EndpointKind.Gateway : EndpointKind.Member;
    }

    // Replacing a member also changes the ID. In that case, however, the old ID never returns and is no longer in the member list.
    private bool LeadsToSeveral()
    {
        var ids = _sights.Select(s => s.MemberId).Distinct().ToList();
        var cameBack = _sights.Where(
            (s, i) => i > 1 && s.MemberId != _sights[i - 1].MemberId && _sights.Take(i - 1).Any(e => e.MemberId == s.MemberId)).Any();
        return ids.Count > 1 && (cameBack || ids.Count(id => _list!.Any(m => m.Id == id)) > 1);
    }

    private readonly record struct Sight(int Connection, ulong MemberId, bool Switched);
}
