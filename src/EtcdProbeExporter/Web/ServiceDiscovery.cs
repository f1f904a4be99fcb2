using System.Text.Json.Serialization;
using System.Text.Json;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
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
    public static byte[] Write(IEnumerable<MemberTarget> targets, ScrapeAddress exporter, bool direct) =>
        JsonSerializer.SerializeToUtf8Bytes(
            [.. targets.Where(t => t.IsFirst).Select(t => Of(t, exporter, direct))], // two targets for one member would count it twice
            ServiceDiscoveryJsonContext.Default.DiscoveredTargetArray);

    private static DiscoveredTarget Of(MemberTarget target, ScrapeAddress exporter, bool direct)
    {
        var url = target.MetricsUrl;
        var labels = new Dictionary<string, string>
        {
            ["__scheme__"] = direct ? url.Scheme : exporter.Scheme,
            ["__metrics_path__"] = direct ? url.AbsolutePath : exporter.PathPrefix + "/etcd/metrics",
        };
        if (!direct)
        {
            labels["__param_cluster"] = target.Cluster.Name;
            labels["__param_endpoint"] = target.Endpoint.Label;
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

        labels["etcd_cluster"] = target.Cluster.Name;
        labels["etcd_endpoint"] = target.Endpoint.Label;
        labels["etcd_member"] = target.Member;
        labels["instance"] = target.Endpoint.Label;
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

/// <summary>
/// An endpoint whose member's own metrics can be had. <paramref name="Member"/> is its name, empty while no member has reported it;
/// <paramref name="IsFirst"/> is false where another endpoint leads to the same member, or the member belongs to another cluster.
/// </summary>
internal sealed record MemberTarget(
    ClusterConfiguration Cluster, ClusterCredentials Credentials, EndpointAddress Endpoint, string Member, bool IsFirst)
{
    public Uri MetricsUrl => MetricsUrlTemplate.Resolve(Cluster, Endpoint);

    public static IEnumerable<MemberTarget> AllOf(ClusterConfiguration cluster, ClusterCredentials credentials, Round round)
    {
        var duplicates = round.View.Mismatch.DuplicateMember.Concat(round.View.Mismatch.ForeignCluster).ToHashSet(StringComparer.Ordinal);
        return round.Endpoints.Select(e => e.Probes).Select(probes => new MemberTarget(
            cluster, credentials, probes.Address, Wording.NameOf(probes, round.View), !duplicates.Contains(probes.Address.Label)));
    }
}
