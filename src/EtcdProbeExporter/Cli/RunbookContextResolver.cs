using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Configuration.Settings;
using EtcdProbeExporter.Configuration.Srv;
using EtcdProbeExporter.Parsing;
using EtcdProbeExporter.Runbooks;

namespace EtcdProbeExporter.Cli;

/// <summary>
/// Determines which cluster a runbook is for, and collects the values to fill in. They come from flags, environment variables and the
/// configuration file, as for <c>check</c>, and from a running exporter if one is specified. A source that fails only causes a warning, so
/// the runbook is still printed.
/// </summary>
internal sealed class RunbookContextResolver(
    CommandContext context, string? clusterName, string? endpoint, Uri? exporter, string? httpConfigFile)
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(5);

    /// <summary>The settings that locate etcd. If none of them is set, the endpoints are unknown.</summary>
    private static readonly Setting[] EndpointSettings =
        [ClusterSettings.Endpoints, ClusterSettings.DiscoverySrv, ConfigurationFile.Location];

    /// <summary>The certificate settings. These are local paths, so they apply even if the endpoints come from an exporter.</summary>
    private static readonly Setting[] CertificateSettings = [TlsSettings.CaFile, TlsSettings.CertFile, TlsSettings.KeyFile];

    /// <summary>Resolves the context for a runbook. The result is valid only if no command-line errors were recorded.</summary>
    public async Task<RunbookContext> ResolveAsync(string runbook, CancellationToken cancellationToken)
    {
        var clusters = await LoadClustersAsync(cancellationToken);
        var (address, error) = endpoint is not null && FindEndpoint(clusters) is null
            ? EndpointAddress.Parse(endpoint, clusters.Any(c => c.Endpoints.Any(e => e.IsTls)))
            : default;
        if (error is not null)
        {
            context.Errors.Add(new ConfigurationError("--endpoint", endpoint, error));
        }

        var local = SelectCluster(clusters);
        if (exporter is not null && await FetchFromExporterAsync(runbook, address, local?.Tls, cancellationToken) is { } remote)
        {
            return local?.Tls is { } tls && (tls.CaFile ?? tls.CertFile) is not null ? remote.WithCredentials(local) : remote;
        }

        if (local is null && clusters.Any(c => c.Name.Length > 0) && !context.Errors.HasErrors)
        {
            context.Warn($"cannot fill in the endpoints; select a cluster with --cluster (available: {RunbookContext.FormatChoices([.. clusters.Select(c => c.Name)])})");
        }

        var cluster = local ?? new ClusterConfiguration { Name = "", Endpoints = [] };
        var hasEndpointFlag = local is not null && context.Flags.ContainsKey(ClusterSettings.Endpoints.Flag!);
        if (clusterName is not null && cluster.Name != clusterName && !hasEndpointFlag)
        {
            // The runbook asks for the named cluster's members. It must not use those of the cluster that the shell has selected.
            cluster = cluster with { Name = clusterName, Endpoints = [] };
        }

        var configured = RunbookContext.FromConfiguration(cluster, FindEndpoint(clusters) ?? address);
        return configured with { Fingerprint = exporter?.ToString() };
    }

    /// <summary>etcdctl prompts for the password, so none is loaded. <c>--user</c> applies to whichever cluster is selected.</summary>
    private ConfigurationLoader CreateLoader() => new(
        context.Flags.Where(flag => flag.Key != AuthSettings.Username.Flag && flag.Key != AuthSettings.Password.Flag).ToDictionary(),
        name => name == AuthSettings.Password.Variable ? null : context.Environment.GetVariable(name),
        context.Environment.ReadFile)
    {
        SkipsCredentials = true,
    };

    /// <summary>Returns the configured cluster that the runbook is for, or null if no single cluster qualifies.</summary>
    private ClusterConfiguration? SelectCluster(IReadOnlyList<ClusterConfiguration> clusters)
    {
        if (clusters.Where(MatchesFlags).ToList() is [var match])
        {
            return match;
        }

        // With an exporter, --cluster may name one of the exporter's clusters instead of the local one.
        return clusters is [var only] && (clusterName is null || exporter is not null) ? only : null;
    }

    private bool MatchesFlags(ClusterConfiguration cluster)
    {
        if (clusterName is not null)
        {
            return cluster.Name == clusterName;
        }

        return endpoint is null || FindEndpoint([cluster]) is not null;
    }

    private EndpointAddress? FindEndpoint(IEnumerable<ClusterConfiguration> clusters) =>
        clusters.SelectMany(c => c.Endpoints).FirstOrDefault(e => e.Label == endpoint || e.Authority == endpoint);

    /// <summary>
    /// Returns the locally configured clusters. The list is empty if nothing is configured. If only certificates are configured, it
    /// contains one cluster without endpoints.
    /// </summary>
    private async Task<IReadOnlyList<ClusterConfiguration>> LoadClustersAsync(CancellationToken cancellationToken)
    {
        var hasEndpoints = EndpointSettings.Any(IsSet);
        if (!hasEndpoints && !CertificateSettings.Any(IsSet))
        {
            return [];
        }

        var loader = CreateLoader();
        var loaded = await new SrvDiscovery(context.Environment.ResolveSrv).AddEndpointsAsync(loader.Reload(), cancellationToken);
        context.Errors.Add(loaded.Errors.Where(error => context.Flags.ContainsKey(error.Key)));
        context.Warn(loaded.Errors.Where(error => !context.Flags.ContainsKey(error.Key)).Select(error => error.ToString()));
        context.Warn(loaded.Warnings);
        return loaded.Configuration?.Clusters
            .Select(cluster => WithUser(hasEndpoints ? cluster : cluster with { Name = "", Endpoints = [] })).ToList() ?? [];
    }

    // As in etcdctl, a password may follow the name after a colon.
    private ClusterConfiguration WithUser(ClusterConfiguration cluster) =>
        context.Flags.GetValueOrDefault(AuthSettings.Username.Flag!) is [var user, ..]
            ? cluster with { Auth = new AuthConfiguration { Username = user.Split(':')[0] } }
            : cluster;

    private bool IsSet(Setting setting) => CommandLineSettings.GetValues(setting, context.Flags, context.Environment.GetVariable).Any();

    /// <summary>Fetches the context from the exporter. Returns null if the request fails or no single cluster matches.</summary>
    private async Task<RunbookContext?> FetchFromExporterAsync(
        string runbook, EndpointAddress? address, TlsConfiguration? tls, CancellationToken cancellationToken)
    {
        var client = ExporterClient.LoadClientConfiguration(httpConfigFile, tls, context.Environment.ReadFile, context.Errors);
        if (context.Errors.HasErrors)
        {
            return null;
        }

        var label = endpoint?.Contains("://", StringComparison.Ordinal) == true ? address?.Authority : endpoint; // Labels have no scheme.
        (string Name, string? Value)[] parameters = [("cluster", clusterName), ("endpoint", label)];
        var query = string.Join('&', parameters
            .Where(parameter => parameter.Value is not null)
            .Select(parameter => $"{parameter.Name}={Uri.EscapeDataString(parameter.Value!)}"));
        var (runbookContext, error) = await ExporterClient.GetJsonAsync(
            exporter!, client, $"runbooks/{runbook}.json?{query}", RunbookJsonContext.Default.RunbookContext, RequestTimeout,
            cancellationToken);
        if (runbookContext?.Cluster is not null)
        {
            return runbookContext;
        }

        context.Warn(error ?? $"the exporter at {exporter} found no unique matching cluster; select one with --cluster (available: {RunbookContext.FormatChoices(runbookContext!.Choices)})");
        return null;
    }
}
