using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Monitoring;

/// <summary>
/// Tells whose the usable addresses in one member list are. An address is a member's own if no other member advertises it, and shared
/// otherwise. A shared address is usually a load balancer, but may be a loopback address that reaches a different member on each host.
/// </summary>
internal sealed class MemberAddresses(IReadOnlyList<ClusterMember> members, AddressFilter filter)
{
    private readonly HashSet<string> _sharedAuthorities = FindSharedAuthorities(members, filter);

    public IReadOnlyList<ClusterMember> Members => members;

    public EndpointAddress? FindOwnAddress(ClusterMember member) => filter.GetUsableAddresses(member).Find(address => !IsShared(address));

    /// <summary>Returns the member's first address if it is a load balancer. Clients likely use it, so it is probed too.</summary>
    public EndpointAddress? FindLoadBalancer(ClusterMember member)
    {
        var first = filter.GetUsableAddresses(member).FirstOrDefault();
        return first is not null && IsShared(first) && ClusterMember.IsLoadBalancerAddress(first, members) ? first : null;
    }

    /// <summary>Returns whether the endpoint has reached several members, or several members advertise it.</summary>
    public bool IsLoadBalancer(EndpointSnapshot endpoint) =>
        endpoint.Kind == EndpointKind.Gateway || ClusterMember.IsLoadBalancerAddress(endpoint.Address, members);

    public bool IsAdvertised(EndpointSnapshot endpoint) => members.Any(member => Advertises(member, endpoint));

    /// <summary>
    /// Returns the members that have no endpoint of their own. A load balancer does not count, because its next connection may reach
    /// another member.
    /// </summary>
    public List<ClusterMember> FindUnprobed(IReadOnlyList<EndpointSnapshot> probed)
    {
        var reached = GetReachedIds(probed);
        var own = probed.Where(p => !IsShared(p.Address)).ToList();
        return [.. members.Where(m => !reached.Contains(m.Id) && !own.Exists(p => Advertises(m, p)))];
    }

    /// <summary>Returns the IDs of the members that last responded at the endpoints, except at load balancers.</summary>
    public HashSet<ulong?> GetReachedIds(IReadOnlyList<EndpointSnapshot> probed) =>
        [.. probed.Where(p => !IsLoadBalancer(p)).Select(p => p.LastMemberId)];

    private bool IsShared(EndpointAddress address) => _sharedAuthorities.Contains(address.Authority);

    private bool Advertises(ClusterMember member, EndpointSnapshot endpoint) =>
        filter.GetUsableAddresses(member).Exists(a => a.Authority == endpoint.Address.Authority);

    private static HashSet<string> FindSharedAuthorities(IReadOnlyList<ClusterMember> members, AddressFilter filter)
    {
        var authorities = members.SelectMany(m => filter.GetUsableAddresses(m).Select(a => a.Authority).Distinct());
        return [.. authorities.CountBy(authority => authority).Where(count => count.Value > 1).Select(count => count.Key)];
    }
}
