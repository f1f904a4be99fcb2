using System.Collections.Concurrent;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Configuration.Srv;

/// <summary>
/// Discovers a cluster's endpoints from DNS SRV records, as etcdctl --discovery-srv does (etcd client/pkg/srv/srv.go: GetClient,
/// etcdctl/ctlv3/command/global.go: endpointsFromFlagValue). The endpoints are merged into the configuration, so a changed record is
/// handled as a configuration change.
/// </summary>
internal sealed class SrvDiscovery(SrvLookup lookup)
{
    /// <summary>The maximum number of discovered endpoints. Real clusters are far smaller, so more records indicate a mistake.</summary>
    public const int MaxEndpoints = 256;

    private const string PlaintextHint = "to probe them, set discovery_srv_insecure (--insecure-discovery) to true";

    /// <summary>The names of the records that have returned endpoints before.</summary>
    private readonly ConcurrentDictionary<string, bool> _recordsWithEndpoints = new();

    /// <summary>
    /// Returns the configuration with the discovered endpoints added. The result has an error if the lookup fails or finds no endpoints,
    /// because the probe targets are then unknown.
    /// </summary>
    public async Task<ConfigurationResult> AddEndpointsAsync(ConfigurationResult loaded, CancellationToken cancellationToken)
    {
        if (loaded.Configuration is not { } configuration || configuration.Clusters.All(cluster => cluster.DiscoverySrv is null))
        {
            return loaded;
        }

        var found = await Task.WhenAll(configuration.Clusters.Select(cluster => ResolveClusterAsync(cluster, cancellationToken)));
        var errors = new ConfigurationErrors();
        List<ClusterConfiguration> clusters =
            [.. configuration.Clusters.Zip(found, (cluster, results) => ApplyResults(cluster, results, errors))];
        return loaded with
        {
            Configuration = errors.HasErrors ? null : configuration with { Clusters = clusters },
            Errors = errors.Errors,
            Warnings = [.. loaded.Warnings, .. errors.Warnings],
        };
    }

    private static ClusterConfiguration ApplyResults(ClusterConfiguration cluster, LookupResult[] results, ConfigurationErrors errors)
    {
        if (results is not [var secure, var plain])
        {
            return cluster;
        }

        // DNS is not authenticated, so it must not be able to take the credentials off TLS, not even by withdrawing the TLS record.
        var usesTls = cluster.Tls != new TlsConfiguration() || secure.HasHadEndpoints;
        var allowsPlaintext = cluster.DiscoverySrvInsecure ?? !usesTls;
        var error = SelectEndpoints(cluster, secure, plain, allowsPlaintext, out var endpoints);
        if (error is not null)
        {
            errors.Add(CreateError(error));
        }
        else if (!allowsPlaintext && plain.Urls.Count > 0)
        {
            errors.AddWarning(CreateError($"ignoring endpoints without TLS: {string.Join(", ", plain.Urls)}; {PlaintextHint}"));
        }
        else if (cluster.Auth is not null && plain.Urls.Count > 0)
        {
            errors.AddWarning(CreateError($"the password is sent unencrypted to {plain.Urls[0]}"));
        }

        return cluster with { Endpoints = endpoints };

        ConfigurationError CreateError(string message) => new($"cluster {cluster.Name}: discovery_srv", cluster.DiscoverySrv, message);
    }

    /// <summary>
    /// Merges the lookup results with the configured endpoints. Returns an error if the endpoints cannot be determined, or null.
    /// </summary>
    private static string? SelectEndpoints(
        ClusterConfiguration cluster, LookupResult secure, LookupResult plain, bool allowsPlaintext,
        out IReadOnlyList<EndpointAddress> endpoints)
    {
        endpoints = cluster.Endpoints;
        LookupResult[] used = allowsPlaintext ? [secure, plain] : [secure];
        List<string> urls = [.. used.SelectMany(result => result.Urls)];
        var isEmpty = secure.Urls.Count + plain.Urls.Count == 0;

        // As in etcdctl, one of the two records is enough. However, a failed lookup must not drop endpoints that were discovered earlier.
        if (Array.Find(used, result => result.Error is not null && (isEmpty || result.HasHadEndpoints)) is { } failed)
        {
            return $"SRV lookup failed: {failed.Error}";
        }

        if (isEmpty)
        {
            return $"no endpoints found in SRV records {secure.Record} and {plain.Record}";
        }

        if (urls.Count == 0 && endpoints.Count == 0)
        {
            return $"{plain.Record} lists only endpoints without TLS; {PlaintextHint}";
        }

        if (urls.Count > MaxEndpoints)
        {
            return $"{secure.Record} and {plain.Record} list {urls.Count} endpoints; the maximum is {MaxEndpoints}";
        }

        return MergeEndpoints(cluster.Endpoints, urls, out endpoints);
    }

    /// <summary>
    /// Looks up the TLS record and the plaintext record, in that order. Returns an empty array if no domain is configured.
    /// </summary>
    private Task<LookupResult[]> ResolveClusterAsync(ClusterConfiguration cluster, CancellationToken cancellationToken)
    {
        if (cluster.DiscoverySrv is not { } domain)
        {
            return Task.FromResult<LookupResult[]>([]);
        }

        var suffix = cluster.DiscoverySrvName is { } name ? $"-{name.TrimEnd('.')}" : "";
        return Task.WhenAll(
            ResolveRecordAsync("https", $"_etcd-client-ssl{suffix}._tcp.{domain}", cancellationToken),
            ResolveRecordAsync("http", $"_etcd-client{suffix}._tcp.{domain}", cancellationToken));
    }

    private async Task<LookupResult> ResolveRecordAsync(string scheme, string record, CancellationToken cancellationToken)
    {
        try
        {
            var targets = await lookup(record, cancellationToken);
            List<string> urls = [.. targets.Where(t => t.Host.Length > 0).Select(t => $"{scheme}://{t.Host}:{t.Port}")];
            if (urls.Count > 0)
            {
                _recordsWithEndpoints[record] = true;
            }

            return new LookupResult(record, urls, _recordsWithEndpoints.ContainsKey(record));
        }
        catch (SrvLookupException e)
        {
            return new LookupResult(record, [], _recordsWithEndpoints.ContainsKey(record)) { Error = e.Message };
        }
    }

    /// <summary>
    /// Appends the discovered endpoints that are not already configured. They are sorted, so that a different record order is not treated
    /// as a change. Returns an error if a target is invalid, or null.
    /// </summary>
    private static string? MergeEndpoints(
        IReadOnlyList<EndpointAddress> configured, IEnumerable<string> urls, out IReadOnlyList<EndpointAddress> endpoints)
    {
        var found = new List<EndpointAddress>();
        endpoints = configured;
        foreach (var url in urls)
        {
            var (address, error) = EndpointAddress.Parse(url, tlsByDefault: false);
            if (address is null)
            {
                return $"invalid SRV target {UntrustedText.Sanitize(url, UntrustedText.MaxUrlLength)}: {error}";
            }

            found.Add(address);
        }

        endpoints =
        [
            .. configured,
            .. found.DistinctBy(address => address.Authority)
                .ExceptBy(configured.Select(known => known.Authority), discovered => discovered.Authority)
                .OrderBy(address => address.Authority, StringComparer.Ordinal),
        ];
        return null;
    }

    /// <param name="Record">The record name that was queried.</param>
    /// <param name="Urls">The endpoint URLs in the record.</param>
    /// <param name="HasHadEndpoints">Whether the record has returned endpoints in this lookup or an earlier one.</param>
    private sealed record LookupResult(string Record, IReadOnlyList<string> Urls, bool HasHadEndpoints)
    {
        /// <summary>The reason why the lookup failed, or null if it succeeded.</summary>
        public string? Error { get; init; }
    }
}
