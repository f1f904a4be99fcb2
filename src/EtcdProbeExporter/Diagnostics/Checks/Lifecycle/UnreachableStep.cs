using EtcdProbeExporter.Diagnostics.Checks.Network;
using EtcdProbeExporter.Diagnostics.Model;
using static EtcdProbeExporter.Diagnostics.Checks.Evidence.EndpointConditions;

namespace EtcdProbeExporter.Diagnostics.Checks.Lifecycle;

/// <summary>Writes the step for an endpoint that cannot be reached, if its address or a proxy can be at fault.</summary>
internal static class UnreachableStep
{
    // An exporter that started after the other members lost their data sees the same.
    private const string Unlisted =
        "Check whether the member at {endpoint} was removed: every listed member has another address. If that was an accident, keep its "
        + "data, and follow {MemberWillNotStart: Replace a member}. Otherwise, check the address and any proxy behind it.";

    private const string Refusing =
        "Check --listen-client-urls of member {member} (ss -ltnp on node {node}), and the firewall. The member is running, but may listen "
        + "only on localhost or another port. Compare that address with the exporter's endpoint, {endpoint}. "
        + "If all are right, read its log output: it may exit soon after each start.";

    private const string ProxyDown = "Start the proxy or load balancer at {endpoint}: nothing is listening there.";

    // kube-proxy rejects connections to a Service that has no endpoints (kubernetes pkg/proxy/iptables/proxier.go).
    private const string MembersOrProxyDown =
        "Check whether the proxy at {endpoint} and the members behind it are running. A Kubernetes Service without ready pods refuses "
        + "connections. For a member that is down, follow {MemberWillNotStart: Start a member}.";

    /// <summary>Returns the template, or null if the cause's own step applies.</summary>
    public static string? Find(Cause cause, CauseContext context)
    {
        if (cause == ProcessCauses.Down && IsProxy(context.Endpoint, context.State))
        {
            return context.State.View.HasEffectiveLeader ? ProxyDown : MembersOrProxyDown;
        }

        if (cause == StartupCauses.RefusingClients)
        {
            return IsProxy(context.Endpoint, context.State) ? ProxyDown : Refusing;
        }

        return MayBeRemoved(cause, context) ? Unlisted : null;
    }

    /// <summary>Returns whether nothing explains the failure, and every listed member has another address.</summary>
    public static bool MayBeRemoved(Cause cause, CauseContext context) =>
        (cause == NetworkCauses.Unreachable || cause == NetworkCauses.DnsNameNotFound) && IsUnlisted(context.Endpoint, context.State);
}
