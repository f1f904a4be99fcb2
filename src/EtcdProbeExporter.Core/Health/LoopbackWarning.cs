using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Health;

/// <summary>Detects loopback endpoints whose label does not identify their member.</summary>
internal static class LoopbackWarning
{
    /// <summary>
    /// Returns a warning for an unnamed loopback endpoint whose member advertises another address, or null. Exporters that run next to
    /// their members would all report different members under the same endpoint label.
    /// </summary>
    public static string? Find(EndpointSnapshot endpoint, ClusterView view)
    {
        if (endpoint.Address is not { IsLoopback: true, Name: null } || view.FindMember(endpoint) is not { } member)
        {
            return null;
        }

        var advertised = view.MemberList?.FirstOrDefault(m => m.Id == member.Id)?.ClientUrls ?? [];
        if (advertised.Count == 0 || advertised.Any(EndpointAddress.IsLoopbackUrl))
        {
            return null;
        }

        var isNamed = member.Name.Length > 0 && !MemberNames.IsShared(member.Name, view.MemberList);
        var kind = endpoint.Address.Socket is null ? "a loopback address" : "a Unix socket";
        return $"{kind}, but its member {member.Name} advertises {advertised[0]}. Alerts from different nodes would look the same. "
            + $"Use the node's address, or name the endpoint: {(isNamed ? member.Name : "NAME")}={endpoint.Address}";
    }
}
