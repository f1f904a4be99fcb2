using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics.Causes;

/// <summary>Writes the step for an endpoint that is down or keeps going down, if more is known than its cause says.</summary>
internal static class UnreachableStep
{
    private const string Unlisted =
        "Check whether the member at {endpoint} was removed: every listed member has another address. If that was an accident, add it "
        + "again as the runbook MemberWillNotStart describes. Otherwise, check the address and any proxy behind it.";

    private const string Refusing =
        "Check --listen-client-urls of member {member} (ss -ltnp on node {node}), and the firewall. The member is running, but may listen "
        + "only on localhost or another port. Compare that address with the exporter's endpoint, {endpoint}. "
        + "If all are right, read its log output: it may exit soon after each start.";

    private const string ProxyDown = "Start the proxy or load balancer at {endpoint}: nothing is listening there.";

    // kube-proxy rejects connections to a Service that has no endpoints (kubernetes pkg/proxy/iptables/proxier.go).
    private const string MembersOrProxyDown =
        "Start the members behind {endpoint}: a Kubernetes Service without ready pods refuses connections. "
        + "If they are running, start the proxy or load balancer there.";

    // The members keep their IDs, so raft accepts one with the old log, and its data then mixes with the others' (measured on etcd 3.6).
    private const string MayHaveOldData =
        "Start member {member} only if it was restored from the same snapshot as the others. Otherwise, leave it stopped, "
        + "copy its data directory and follow the runbook EtcdDataRolledBack. It may hold the only copy of the lost writes.";

    // Measured on etcd 3.4 to 3.7.
    private const string NoSpaceFailsHealth =
        "The NOSPACE alarm outlasts restarts and makes /health fail. "
        + "Change such a probe as the runbook MemberWillNotStart describes, then free database space.";

    /// <summary>Returns the template, or null if the cause's own step applies.</summary>
    public static string? Find(Cause cause, CauseContext context)
    {
        if (cause.StartsMember && !IsProxy(context) && HasMissedRestore(context.Endpoint, context.State))
        {
            return MayHaveOldData;
        }

        if (cause == EndpointCauses.Down)
        {
            return FindForDown(context);
        }

        if (cause == EndpointCauses.RestartingRepeatedly && context.Memory.HasNoSpaceAlarm)
        {
            return $"Check whether a liveness probe keeps stopping member {{member}}. {NoSpaceFailsHealth}";
        }

        if (cause == EndpointCauses.RefusingClients)
        {
            return IsProxy(context) ? ProxyDown : Refusing;
        }

        var isUnexplained = cause == EndpointCauses.Unreachable || cause == EndpointCauses.DnsNameNotFound;
        return isUnexplained && EndpointCauses.IsUnlisted(context.Endpoint, context.State) ? Unlisted : null;
    }

    private static string? FindForDown(CauseContext context)
    {
        var (endpoint, state, memory, _) = context;
        if (IsProxy(context))
        {
            return state.View.HasEffectiveLeader ? ProxyDown : MembersOrProxyDown;
        }

        if (memory.HasNoSpaceAlarm)
        {
            return $"Start member {{member}} on node {{node}}, and check whether a liveness probe stopped it. {NoSpaceFailsHealth}";
        }

        return EndpointCauses.HasProblem(endpoint, ConnectionProblem.HostNotFound)
            ? RunbookSteps.ForAlert(AlertCatalog.EndpointDown.Name).GetText(["down_without_dns_record"])
            : null;
    }

    private static bool IsProxy(CauseContext context) => EndpointCauses.IsProxyOrGateway(context.Endpoint)
        || ClusterMember.IsLoadBalancerAddress(context.Endpoint.Probes.Address, context.State.View.MemberList);

    /// <summary>Whether the other members restarted with another raft log, and this one has not responded since.</summary>
    private static bool HasMissedRestore(EndpointHealth endpoint, ClusterState state)
    {
        // A watch can succeed without a response, because etcd reuses the revisions of the events that it delivered before a rollback.
        var requests = endpoint.Probes.Operations.Where(o => o.Operation != ProbeOperation.Watch);
        return state.Restores is [.., var restore] && !requests.Any(request => request.LastSuccessAtUtc >= restore.At);
    }
}
