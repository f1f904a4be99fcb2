using System.Collections.Concurrent;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// Discovers a cluster's endpoints from DNS SRV records, as etcdctl --discovery-srv does (etcd client/pkg/srv/srv.go: GetClient,
/// etcdctl/ctlv3/command/global.go: endpointsFromFlagValue). The endpoints are merged into the configuration, so a changed record is
/// handled as a configuration change.
/// </summary>
internal sealed class SrvEndpoints(ServiceLookup lookUp)
{
    /// <summary>The maximum number of discovered endpoints. Real clusters are far smaller, so more records indicate a mistake.</summary>
    public const int Most = 256;

    /// <summary>The names of the records that have returned endpoints before.</summary>
    private readonly ConcurrentDictionary<string, bool> _known = new();

    /// <summary>
    /// Returns the configuration with the discovered endpoints added. The result has an error if the lookup fails or finds no endpoints,
    /// because the probe targets are then unknown.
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

    /// <summary>
    /// Merges the lookup results with the configured endpoints. Returns an error if the endpoints cannot be determined, or null.
    /// </summary>
    private static string? Objection(
        ClusterConfiguration cluster, Answer secure, Answer plain, out IReadOnlyList<EndpointAddress> endpoints)
    {
        endpoints = cluster.Endpoints;
        var isNothing = secure.Urls.Count + plain.Urls.Count == 0;

        // As in etcdctl, one of the two records is enough. However, a failed lookup must not drop endpoints that were discovered earlier.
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

    /// <summary>
    /// Looks up the TLS record and the plaintext record, in that order. Returns an empty array if no domain is configured.
    /// </summary>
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
    /// Appends the discovered endpoints that are not already configured. They are sorted, so that a different record order is not treated
    /// as a change. Returns an error if a target is invalid, or null.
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

    /// <param name="Record">The record name that was queried.</param>
    /// <param name="Urls">The endpoint URLs in the record.</param>
    private sealed record Answer(string Record, IReadOnlyList<string> Urls)
    {
        /// <summary>The reason why the lookup failed, or null if it succeeded.</summary>
        public string? Trouble { get; init; }

        /// <summary>For a failed lookup, whether the record has returned endpoints before.</summary>
        public bool NamedSome { get; init; }
    }
}
