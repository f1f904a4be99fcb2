using System.Text.Json;
using System.Text.Json.Serialization;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Reports;

namespace EtcdProbeExporter.Web;

/// <summary>
/// Builds the response of <c>/sd/etcd</c> for Prometheus http_sd_configs (https://prometheus.io/docs/prometheus/latest/http_sd/). By
/// default, each target is the exporter itself, which relays the member's metrics so that Prometheus does not need the cluster's client
/// certificate. With <c>direct</c>, the target is the member. The <c>instance</c> label is set to the endpoint, because it would otherwise
/// default to the exporter's address for every member.
/// </summary>
internal static class ServiceDiscovery
{
    /// <param name="reports">The clusters to include, or null for all.</param>
    public static byte[] Serialize(
        IExporterStatus exporter, ScrapeAddress address, bool direct, IReadOnlyList<ClusterReport>? reports = null) =>
        JsonSerializer.SerializeToUtf8Bytes(
            [
                .. from state in (reports ?? exporter.GetClusterReports()).Select(report => report.State)
                   let cluster = exporter.FindClusterContext(state.Name)?.Configuration
                   where cluster is not null
                   from endpoint in GetMemberEndpoints(state)
                   select CreateTarget(cluster, endpoint.Address, DisplayFormat.GetMemberName(endpoint, state.View), address, direct),
            ],
            ServiceDiscoveryJsonContext.Default.DiscoveredTargetArray);

    /// <summary>Returns one endpoint per member, so that no member is scraped twice. Members of other clusters are excluded.</summary>
    private static List<EndpointSnapshot> GetMemberEndpoints(ClusterState state)
    {
        var excluded = state.View.Mismatch.RepeatedMember.Concat(state.View.Mismatch.ForeignCluster).ToHashSet(StringComparer.Ordinal);
        var endpoints = state.Probes.Endpoints.Where(endpoint => !excluded.Contains(endpoint.Address.Label)).ToList();

        // Once discovery has found an endpoint for every member, a load balancer only repeats one member's metrics.
        var direct = endpoints.FindAll(endpoint => endpoint.Kind != EndpointKind.Gateway);
        var memberCount = state.View.MemberList?.Count(member => !member.NeverStarted);
        var coversAllMembers = direct.Count >= memberCount && direct.Exists(endpoint => endpoint.HasResponded);
        return state.UsesDiscovery && coversAllMembers ? direct : endpoints;
    }

    /// <param name="member">The member's name, or an empty string if it is not known yet.</param>
    private static DiscoveredTarget CreateTarget(
        ClusterConfiguration cluster, EndpointAddress endpoint, string member, ScrapeAddress exporter, bool direct)
    {
        var url = MetricsUrlTemplate.Resolve(cluster, endpoint);

        // Prometheus needs a TCP target, and a query can hold a token. The exporter relays those members' metrics.
        direct &= MetricsUrlTemplate.GetSocket(cluster, endpoint) is null && url.Query.Length == 0;
        var labels = new Dictionary<string, string>
        {
            ["__scheme__"] = direct ? url.Scheme : exporter.Scheme,
            ["__metrics_path__"] = direct ? url.AbsolutePath : exporter.PathPrefix + "/etcd/metrics",
        };
        if (!direct)
        {
            labels["__param_cluster"] = cluster.Name;
            labels["__param_endpoint"] = endpoint.Label;
        }

        labels["etcd_cluster"] = cluster.Name;
        labels["etcd_endpoint"] = endpoint.Label;
        labels["etcd_member"] = member;
        labels["instance"] = endpoint.Label;
        return new DiscoveredTarget([direct ? url.Authority : exporter.Authority], labels);
    }
}

/// <summary>Represents a target group. Prometheus applies all of its labels to each of its targets.</summary>
internal sealed record DiscoveredTarget(IReadOnlyList<string> Targets, IReadOnlyDictionary<string, string> Labels);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(DiscoveredTarget[]))]
internal sealed partial class ServiceDiscoveryJsonContext : JsonSerializerContext;

/// <summary>Holds the scheme, the host and port, and the path prefix at which Prometheus reaches the exporter.</summary>
internal sealed record ScrapeAddress(string Scheme, string Authority, string PathPrefix);
