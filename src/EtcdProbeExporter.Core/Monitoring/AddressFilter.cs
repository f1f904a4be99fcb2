using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Monitoring;

/// <summary>Decides which advertised client URLs discovery may use. They must be of the same sort as the configured endpoints.</summary>
internal sealed class AddressFilter(ClusterConfiguration cluster)
{
    /// <summary>Only the configured scheme is used, so that a member list cannot make the exporter send a token in plaintext.</summary>
    private readonly bool _usesTls = cluster.Endpoints.Any(e => e.IsTls);

    /// <summary>
    /// Loopback addresses are followed only if a configured endpoint is local. Otherwise a member that advertises localhost or 0.0.0.0
    /// would point the exporter at whatever listens on its own host.
    /// </summary>
    private readonly bool _allowsLoopback = cluster.Endpoints.Any(e => e.IsLoopback);

    /// <summary>Unix sockets are followed only if a configured endpoint is one, because a path could name any local service.</summary>
    private readonly bool _allowsSockets = cluster.Endpoints.Any(e => e.Socket is not null);

    public bool Allows(EndpointAddress address) => HasAllowedTransport(address) && (_allowsLoopback || !address.IsLoopback);

    public List<EndpointAddress> GetUsableAddresses(ClusterMember member)
    {
        var allowed = member.ClientUrls
            .Where(url => _allowsLoopback || !EndpointAddress.IsLoopbackUrl(url))
            .Select(url => EndpointAddress.Parse(url, _usesTls).Address).OfType<EndpointAddress>()
            .Where(HasAllowedTransport)
            .ToList();

        // Members on different hosts often advertise the same socket path, so a socket is used only if there is no TCP address.
        var tcp = allowed.FindAll(address => address.Socket is null);
        return tcp.Count > 0 ? tcp : allowed;
    }

    /// <summary>Describes the client URLs of a member that has no usable address of its own.</summary>
    public string DescribeUnusableUrls(ClusterMember member)
    {
        var urls = string.Join(", ", member.ClientUrls);
        if (GetUsableAddresses(member).Count > 0)
        {
            return $"{urls}, which other members advertise too";
        }

        if (!_allowsLoopback && member.ClientUrls.Any(EndpointAddress.IsLoopbackUrl))
        {
            return $"{urls}, which the exporter cannot reach from another host";
        }

        return $"{urls}, which discovery does not use, because it follows only {(_usesTls ? "https" : "http")} URLs here";
    }

    private bool HasAllowedTransport(EndpointAddress address) => address.IsTls == _usesTls && (address.Socket is null || _allowsSockets);
}
