using System.Text.Json;
using System.Text.Json.Serialization;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using Microsoft.AspNetCore.WebUtilities;

namespace EtcdProbeExporter.Web;

/// <summary>
/// The body of <c>/sd/etcd</c>, as Prometheus' http_sd_configs wants it (https://prometheus.io/docs/prometheus/latest/http_sd/). A target
/// is the exporter itself, which passes the member's metrics through with the cluster's certificate, so that this certificate is needed in
/// one place only; with <c>direct</c> it is the member. <c>instance</c> is set to the endpoint: Prometheus would take the target's address,
/// which is the same for all members.
/// </summary>
internal static class ServiceDiscovery
{
    public static byte[] Write(IServedExporter exporter, ScrapeAddress address, bool direct) => JsonSerializer.SerializeToUtf8Bytes(
        [
            .. from round in exporter.Rounds()
               let cluster = exporter.ContextOf(round.Name)?.Configuration
               where cluster is not null
               from endpoint in OneOfEachMember(round)
               select Of(cluster, endpoint.Address, Wording.NameOf(endpoint, round.View), address, direct),
        ],
        ServiceDiscoveryJsonContext.Default.DiscoveredTargetArray);

    /// <summary>Two targets for one member would count it twice, and a member of another cluster is none of this one.</summary>
    private static IEnumerable<EndpointSnapshot> OneOfEachMember(Round round)
    {
        var others = round.View.Mismatch.DuplicateMember.Concat(round.View.Mismatch.ForeignCluster).ToHashSet(StringComparer.Ordinal);
        return round.Probes.Endpoints.Where(endpoint => !others.Contains(endpoint.Address.Label));
    }

    /// <param name="member">Its name; empty while no member has reported it.</param>
    private static DiscoveredTarget Of(
        ClusterConfiguration cluster, EndpointAddress endpoint, string member, ScrapeAddress exporter, bool direct)
    {
        var url = MetricsUrlTemplate.Resolve(cluster, endpoint);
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
        else
        {
            // Prometheus takes the query of a target from such labels alone, one value of each name. One label with another name would
            // make Prometheus 2 refuse the whole answer.
            foreach (var (name, values) in QueryHelpers.ParseQuery(url.Query)
                .Where(parameter => parameter.Key.All(c => char.IsAsciiLetterOrDigit(c) || c == '_')))
            {
                labels[$"__param_{name}"] = $"{values[0]}";
            }
        }

        labels["etcd_cluster"] = cluster.Name;
        labels["etcd_endpoint"] = endpoint.Label;
        labels["etcd_member"] = member;
        labels["instance"] = endpoint.Label;
        return new DiscoveredTarget([direct ? url.Authority : exporter.Authority], labels);
    }
}

/// <summary>One group of targets: Prometheus gives all of them all labels.</summary>
internal sealed record DiscoveredTarget(IReadOnlyList<string> Targets, IReadOnlyDictionary<string, string> Labels);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(DiscoveredTarget[]))]
internal sealed partial class ServiceDiscoveryJsonContext : JsonSerializerContext;

/// <summary>Where Prometheus reaches the exporter: <c>http</c> or <c>https</c>, host and port, and what stands before its paths.</summary>
internal sealed record ScrapeAddress(string Scheme, string Authority, string PathPrefix);
