namespace EtcdProbeExporter.Etcd;

/// <summary>The type of server behind an endpoint. The names are the values of the <c>kind</c> label.</summary>
internal enum EndpointKind
{
    /// <summary>A single etcd member that is the same for every connection.</summary>
    Member,

    /// <summary>A TCP gateway or load balancer. Each connection may reach a different member.</summary>
    Gateway,

    /// <summary>A gRPC proxy. Any member may serve any call, and the member list is the proxy's own.</summary>
    Proxy,

    /// <summary>A server that implements the etcd API but has no IDs or terms, such as kine.</summary>
    Compatible,
}
