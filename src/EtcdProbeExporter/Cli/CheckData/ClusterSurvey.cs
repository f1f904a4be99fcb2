using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Cli.CheckData;

/// <summary>Queries the endpoints and the other members in the data's own list, all at the same time.</summary>
internal sealed class ClusterSurvey : IDisposable
{
    /// <summary>The share of the timeout for which a client port may stay silent before the member's peer port is tried too.</summary>
    private const double PeerDelayRatio = 0.2;

    private readonly ClusterConfiguration _cluster;
    private readonly ClusterCredentials _credentials;
    private readonly MemberData _data;
    private readonly TimeProvider _time;
    private readonly List<ClusterMember> _others;
    private readonly List<ClientPort> _clients;

    public ClusterSurvey(ClusterConfiguration cluster, ClusterCredentials credentials, MemberData data, TimeProvider time)
    {
        _cluster = cluster;
        _credentials = credentials;
        _data = data;
        _time = time;
        _others = [.. data.Members.Where(member => member != data.OwnRow)];

        var addresses = cluster.Endpoints.Concat(MemberAddresses.Parse(_others.SelectMany(member => member.ClientUrls)));
        _clients =
        [
            .. addresses.DistinctBy(address => (address.Scheme, address.Authority))
                .Where(address => !IsOwn(address))
                .Select(address => new ClientPort(address, cluster, credentials, time)),
        ];
    }

    private TimeSpan Timeout => _cluster.Probe.Timeout;

    /// <param name="ownPeerUrl">The member's peer URL, or null if it is unknown.</param>
    public async Task<ClusterEvidence> RunAsync(EndpointAddress? ownPeerUrl, CancellationToken cancellationToken)
    {
        var deadline = _time.Now() + Timeout;
        var lists = _clients.ToDictionary(client => client, client => client.ListMembersAsync(cancellationToken));
        var pendingReads = Task.WhenAll(_clients.Select(client => ReadAsync(client, lists[client], deadline, cancellationToken)));
        var peerPorts = FindPeerPorts(ownPeerUrl).ToList();
        var pendingPeers = Task.WhenAll(
            peerPorts.Select(peer => QueryPeerAsync(peer.Address, peer.Clients, lists, deadline, cancellationToken)));
        var endpointsNameOthers = _data.ListsNoOtherVoter && await EndpointsNameOthersAsync(cancellationToken);
        var reads = await pendingReads;
        var peers = await pendingPeers;

        var members = _clients.Select(client => client.Member).Concat(peers.Select(peer => peer.Member));
        var failures = _clients.Select(client => client.Failure).Concat(peers.Select(peer => peer.Failure));
        var responses = _clients.Select(client => (client.Address, client.Member))
            .Concat(peerPorts.Zip(peers, (port, peer) => (port.Address, peer.Member)));
        return new ClusterEvidence
        {
            Members = [.. members.OfType<RunningMember>().Where(member => !IsOwn(member))],
            Reads = [.. reads.OfType<LinearizableRead>()],
            Failures = [.. failures.OfType<FailedRequest>()],
            EndpointsNameOthers = endpointsNameOthers,
            MayLackClientUrls = await HasUpgradeDroppedUrlsAsync(responses, cancellationToken),
        };
    }

    /// <summary>Returns each member once, with the figures that it reported for the summary.</summary>
    public async Task<IReadOnlyList<RunningMember>> AddFiguresAsync(IEnumerable<RunningMember> members, CancellationToken cancellationToken)
    {
        var described = await Task.WhenAll(members.Select(member =>
            _clients.Find(client => client.Member == member)?.AddFiguresAsync(member, cancellationToken) ?? Task.FromResult(member)));
        return [.. described.OrderBy(member => member.Revision is null).DistinctBy(member => (member.ClusterId, member.MemberId))];
    }

    public void Dispose() => _clients.ForEach(client => client.Dispose());

    /// <summary>An address that other members advertise too is a load balancer.</summary>
    private bool IsOwn(EndpointAddress address) => _data.OwnRow is { } own && MemberAddresses.Contains(own.ClientUrls, address)
        && !_others.Exists(other => MemberAddresses.Contains(other.ClientUrls, address));

    /// <summary>The member may be running, and an alias or a load balancer then leads to it.</summary>
    private bool IsOwn(RunningMember member) => member.ClusterId == _data.Wal?.ClusterId && member.MemberId == _data.Wal?.MemberId;

    /// <summary>Returns each peer port with the client ports of the same member.</summary>
    private IEnumerable<(EndpointAddress Address, List<ClientPort> Clients)> FindPeerPorts(EndpointAddress? ownPeerUrl)
    {
        if (_data.Members.Count > 0 || ownPeerUrl is not { Socket: null })
        {
            return
                from member in _others
                from address in MemberAddresses.Parse(member.PeerUrls)
                select (address, _clients.FindAll(client => MemberAddresses.Contains(member.ClientUrls, client.Address)));
        }

        // Without a member list, the others likely use the same peer port as this member.
        return
            from client in _clients
            where client.Address is { Socket: null, IsLoopback: false } || ownPeerUrl.IsLoopback
            group client by new EndpointAddress(ownPeerUrl.Scheme, client.Address.Host, ownPeerUrl.Port) into peer
            where peer.Key.Host != ownPeerUrl.Host
            select (peer.Key, peer.ToList());
    }

    private async Task<(RunningMember? Member, FailedRequest? Failure)> QueryPeerAsync(
        EndpointAddress address, List<ClientPort> clients, Dictionary<ClientPort, Task> lists, Instant deadline,
        CancellationToken cancellationToken)
    {
        await Task.WhenAny(
            Task.WhenAll(clients.Select(client => lists[client])), Task.Delay(Timeout * PeerDelayRatio, _time, cancellationToken));

        // A load balancer can lead to another member, so the response must be this member's.
        return clients.Exists(client => IsMemberAt(address, client.Member))
            ? (null, null)
            : await PeerPort.ListMembersAsync(address, _credentials.Tls, GetTimeLeft(deadline), cancellationToken);
    }

    /// <summary>Data that has its client URL in the database is from a release whose URLs survive an upgrade.</summary>
    private async Task<bool> HasUpgradeDroppedUrlsAsync(
        IEnumerable<(EndpointAddress Address, RunningMember? Member)> responses, CancellationToken cancellationToken)
    {
        if (!_data.HasServedOnlyInV2Store)
        {
            return false;
        }

        var areUpgrading = await Task.WhenAll(responses
            .Where(response => response.Member is { } member && member.Members.Any(row => row.ClientUrls.Count == 0))
            .Select(response => UpgradeState.IsUpgradingAsync(response.Address, _credentials.Tls, Timeout / 2, cancellationToken)));
        return areUpgrading.Contains(true);
    }

    private static bool IsMemberAt(EndpointAddress peerAddress, RunningMember? member) =>
        member?.FindRow(member.MemberId) is { } row && MemberAddresses.Contains(row.PeerUrls, peerAddress);

    private async Task<LinearizableRead?> ReadAsync(ClientPort client, Task list, Instant deadline, CancellationToken cancellationToken)
    {
        await list;
        if (!client.MayServeReads || (client.Member is { } member && IsOwn(member)))
        {
            return null;
        }

        var read = await client.ReadAsync(_data.NewestPut, GetTimeLeft(deadline), cancellationToken);
        if (read.Revision is null || _data.Wal is not { HasNeverJoined: true })
        {
            return read;
        }

        // The index is read last, so that it includes every write that the revision does.
        return read with { RaftIndex = await client.ReadRaftIndexAsync(GetTimeLeft(deadline), cancellationToken) };
    }

    /// <summary>A request that follows a slow response still gets time to succeed.</summary>
    private TimeSpan GetTimeLeft(Instant deadline) => (deadline - _time.Now()).AtLeast(Timeout / 2);

    private async Task<bool> EndpointsNameOthersAsync(CancellationToken cancellationToken)
    {
        if (_cluster.Endpoints.SequenceEqual(ClusterConfiguration.Default.Endpoints))
        {
            return false;
        }

        using var timeout = new CancellationTokenSource(Timeout, _time);
        using var lookups = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        var areListed = await Task.WhenAll(_cluster.Endpoints.Select(IsListedAsync));

        // There is no endpoint if an SRV lookup failed.
        return areListed.Length == 0 || areListed.Contains(false);

        async Task<bool> IsListedAsync(EndpointAddress endpoint) =>
            (await Task.WhenAll(_data.Members.Select(row => MemberAddresses.IsAliasAsync(endpoint, row, lookups.Token)))).Contains(true);
    }
}
