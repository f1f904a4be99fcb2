using System.Collections.Concurrent;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// The endpoints that DNS names for a cluster, found as etcdctl --discovery-srv finds them (etcd client/pkg/srv/srv.go: GetClient,
/// etcdctl/ctlv3/command/global.go: endpointsFromFlagValue). They become part of the configuration, so that a changed record is a changed
/// configuration.
/// </summary>
internal sealed class SrvEndpoints(ServiceLookup lookUp)
{
    /// <summary>Raft clusters have some ten members; more records than this are a mistake.</summary>
    public const int Most = 256;

    /// <summary>Records that have named endpoints before.</summary>
    private readonly ConcurrentDictionary<string, bool> _known = new();

    /// <summary>
    /// The same with what the records name. An error where they name nothing, or cannot be had: then nobody knows what is to be probed.
    /// </summary>
    public async Task<ConfigurationResult> AddAsync(ConfigurationResult loaded, CancellationToken cancellationToken)
    {
        if (loaded.Configuration is not { } configuration || configuration.Clusters.All(cluster => cluster.DiscoverySrv is null))
        {
            return loaded;
        }

        var found = await Task.WhenAll(configuration.Clusters.Select(cluster => LookUpAsync(cluster, cancellationToken)));
        var errors = new ConfigurationErrors();
        List<ClusterConfiguration> clusters = [.. configuration.Clusters.Zip(found, (cluster, answers) => With(cluster, answers, errors))];
        return loaded with
        {
            Configuration = errors.HasErrors ? null : configuration with { Clusters = clusters },
            Errors = errors.Errors,
            Warnings = [.. loaded.Warnings, .. errors.Warnings],
        };
    }

    private static ClusterConfiguration With(ClusterConfiguration cluster, Answer[] answers, ConfigurationErrors errors)
    {
        if (answers is not [var secure, var plain])
        {
            return cluster;
        }

        var objection = Objection(cluster, secure, plain, out var endpoints);
        if (objection is not null)
        {
            errors.Refuse(Finding(objection));
        }
        else if (!cluster.DiscoverySrvInsecure && plain.Urls.Count > 0)
        {
            errors.Warn(Finding($"ignoring endpoints without TLS: {string.Join(", ", plain.Urls)}"));
        }
        else if (cluster.Auth is not null && plain.Urls.Count > 0)
        {
            errors.Warn(Finding($"the password is sent unencrypted to {plain.Urls[0]}"));
        }

        return cluster with { Endpoints = endpoints };

        ConfigurationError Finding(string message) => new($"cluster {cluster.Name}: discovery_srv", cluster.DiscoverySrv, message);
    }

    /// <summary>Why nobody knows what is to be probed; null: it is known.</summary>
    private static string? Objection(
        ClusterConfiguration cluster, Answer secure, Answer plain, out IReadOnlyList<EndpointAddress> endpoints)
    {
        endpoints = cluster.Endpoints;
        var isNothing = secure.Urls.Count + plain.Urls.Count == 0;

        // One of the two is enough, as in etcdctl. But an endpoint that was there is not given up because a server fails to name it.
        if (new[] { secure, plain }.FirstOrDefault(a => a.Trouble is not null && (isNothing || a.NamedSome)) is { } unknown)
        {
            return $"SRV lookup failed: {unknown.Trouble}";
        }

        List<string> urls = [.. secure.Urls, .. cluster.DiscoverySrvInsecure ? plain.Urls : []];
        return isNothing ? $"no endpoints found in SRV records {secure.Record} and {plain.Record}"
            : urls.Count == 0 && endpoints.Count == 0
                ? $"{plain.Record} lists only endpoints without TLS, "
                    + "which are ignored because discovery_srv_insecure (--insecure-discovery) is false"
            : urls.Count > Most ? $"{secure.Record} and {plain.Record} list {urls.Count} endpoints; the maximum is {Most}"
            : With(cluster.Endpoints, urls, out endpoints);
    }

    /// <summary>What is said of endpoints with TLS, and of those without; nothing where no domain is given.</summary>
    private Task<Answer[]> LookUpAsync(ClusterConfiguration cluster, CancellationToken cancellationToken)
    {
        var suffix = cluster.DiscoverySrvName is { } name ? $"-{name}" : "";
        return cluster.DiscoverySrv is not { } domain ? Task.FromResult<Answer[]>([]) : Task.WhenAll(
            LookUpAsync("https", $"_etcd-client-ssl{suffix}._tcp.{domain}", cancellationToken),
            LookUpAsync("http", $"_etcd-client{suffix}._tcp.{domain}", cancellationToken));
    }

    private async Task<Answer> LookUpAsync(string scheme, string record, CancellationToken cancellationToken)
    {
        try
        {
            var targets = await lookUp(record, cancellationToken);
            List<string> urls = [.. targets.Where(t => t.Host.Length > 0).Select(t => $"{scheme}://{t.Host}:{t.Port}")];
            if (urls.Count > 0)
            {
                _known[record] = true;
            }

            return new Answer(record, urls);
        }
        catch (ServiceLookupException e)
        {
            return new Answer(record, []) { Trouble = e.Message, NamedSome = _known.ContainsKey(record) };
        }
    }

    /// <summary>
    /// Name servers give records in any order, and the same ones are no change. What is configured already stays as it is. Returns what is
    /// wrong with a record; null: nothing.
    /// </summary>
    private static string? With(
        IReadOnlyList<EndpointAddress> configured, IEnumerable<string> urls, out IReadOnlyList<EndpointAddress> endpoints)
    {
        var found = new List<EndpointAddress>();
        endpoints = configured;
        foreach (var url in urls)
        {
            var (address, objection) = EndpointAddress.Parse(url, tlsByDefault: false);
            if (address is null)
            {
                return $"invalid SRV target {PeerText.Clean(url, PeerText.LongestUrl)}: {objection}";
            }

            found.Add(address);
        }

        endpoints =
        [
            .. configured,
            .. found.DistinctBy(address => address.Authority).ExceptBy(configured.Select(known => known.Authority), one => one.Authority)
                .OrderBy(address => address.Authority, StringComparer.Ordinal),
        ];
        return null;
    }

    /// <param name="Record">The name that was asked for.</param>
    /// <param name="Urls">Of the endpoints that it names.</param>
    private sealed record Answer(string Record, IReadOnlyList<string> Urls)
    {
        /// <summary>Why it is not known what the record says; null: it is.</summary>
        public string? Trouble { get; init; }

        /// <summary>It has named endpoints before.</summary>
        public bool NamedSome { get; init; }
    }
}
