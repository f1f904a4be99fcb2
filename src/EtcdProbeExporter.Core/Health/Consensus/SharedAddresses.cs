using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Health.Consensus;

/// <summary>Recognizes the addresses of Services and load balancers in a member list. Bitnami's chart advertises its Service.</summary>
internal static class SharedAddresses
{
    /// <summary>
    /// Returns whether several members advertise the address, so that it can reach any of them. A loopback address reaches only the local
    /// member, unless all of these members have other loopback addresses and therefore run on one host.
    /// </summary>
    public static bool IsLoadBalancer(EndpointAddress address, IReadOnlyList<ClusterMember>? list) =>
        list?.Where(member => member.Advertises(address.Authority)).ToList() is { Count: > 1 } members
        && (!address.IsLoopback
            || members.TrueForAll(member => member.ClientUrls.Count > 1 && member.ClientUrls.All(EndpointAddress.IsLoopbackUrl)));
}
