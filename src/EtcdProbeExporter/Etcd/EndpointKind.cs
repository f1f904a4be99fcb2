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

internal static class EndpointKindExtensions
{
    /// <summary>
    /// Returns whether the endpoint's responses come from a single member. Only such responses are evidence of leadership, quorum,
    /// membership and consistency. An endpoint whose kind is not yet known (null) is treated as a member.
    /// </summary>
    public static bool RepresentsMember(this EndpointKind? kind) => kind is not (EndpointKind.Proxy or EndpointKind.Compatible);

    /// <summary>Describes the endpoint kind and what can be monitored through it. Returns an empty string for a member.</summary>
    public static string Describe(this EndpointKind kind) => kind switch
    {
        EndpointKind.Gateway =>
            "is a TCP gateway or load balancer. Each connection may reach a different member, so responses are attributed to the "
                + "currently connected member",
        EndpointKind.Proxy =>
            "is a gRPC proxy, not an etcd member. Only probe success and latency are measured. To monitor leadership, quorum, "
                + "membership and consistency, probe the members directly",
        EndpointKind.Compatible =>
            "is an etcd-compatible server such as kine, not an etcd member. Only probe success and latency are measured. Leadership, "
                + "quorum and consistency checks do not apply",
        _ => "",
    };
}
