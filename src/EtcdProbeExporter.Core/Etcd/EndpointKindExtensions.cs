namespace EtcdProbeExporter.Etcd;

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
            "is a TCP gateway or load balancer. "
                + "Each connection may reach a different member, so responses are attributed to the currently connected member",
        EndpointKind.Proxy =>
            "is a gRPC proxy, not an etcd member. Only probe success and latency are measured. "
                + "To monitor leadership, quorum, membership and consistency, probe the members directly",
        EndpointKind.Compatible =>
            "is an etcd-compatible server such as kine, not an etcd member. Only probe success and latency are measured. "
                + "Leadership, quorum and consistency checks do not apply",
        _ => "",
    };
}
