namespace EtcdProbeExporter.Etcd;

/// <summary>What is behind an endpoint; the values of the label <c>kind</c>.</summary>
internal enum EndpointKind
{
    /// <summary>One member of an etcd cluster, always the same.</summary>
    Member,

    /// <summary>A TCP gateway or load balancer: leads to another member from one connection to the next.</summary>
    Gateway,

    /// <summary>A gRPC proxy: any member may answer any call, and the member list is the proxy's own.</summary>
    Proxy,

    /// <summary>It speaks etcd's API, and has neither ids nor terms: kine.</summary>
    Compatible,
}

internal static class EndpointKinds
{
    /// <summary>
    /// Whether what it says is said by one member: only then does it speak of leaders, quorum, membership and consistency. Until it is
    /// recognised (null), it is taken for a member.
    /// </summary>
    public static bool SpeaksForAMember(this EndpointKind? kind) => kind is not (EndpointKind.Proxy or EndpointKind.Compatible);

    /// <summary>What it is, and what can be known of it; empty for a member.</summary>
    public static string Explain(this EndpointKind kind) => kind switch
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
