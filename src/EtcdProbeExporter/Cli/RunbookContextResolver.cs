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

    /// <summary>The settings that are not loaded. Either may hold the password, for which etcdctl can prompt.</summary>
    private static readonly Setting[] SecretSettings = [AuthSettings.Username, AuthSettings.Password];

    /// <summary>The number of clusters that the configuration file defines by itself, or 0 without <c>--config.file</c>.</summary>
    private readonly int _clustersInFile = CountClustersInFile(context);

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

    private static int CountClustersInFile(CommandContext context)
    {
        if (!context.Flags.ContainsKey(ConfigurationFile.Location.Flag!))
        {
            return 0;
        }

        return CreateLoader(context, _ => null).Reload().Configuration?.Clusters.Count ?? 0;
    }

    private static ConfigurationLoader CreateLoader(CommandContext context, Func<string, string?> getVariable)
    {
        var flags = context.Flags.Where(flag => !SecretSettings.Any(secret => secret.Flag == flag.Key)).ToDictionary();
        return new ConfigurationLoader(
            flags,
            name => SecretSettings.Any(secret => secret.Variables.Contains(name)) ? null : getVariable(name),
            context.Environment.ReadFile)
        {
            SkipsPem = true,
        };
    }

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

        var loader = CreateLoader(context, GetVariable);
        var loaded = await new SrvDiscovery(context.Environment.ResolveSrv).AddEndpointsAsync(loader.Reload(), cancellationToken);
        context.Errors.Add(loaded.Errors.Where(error => context.Flags.ContainsKey(error.Key)));
        context.Warn(loaded.Errors.Where(error => !context.Flags.ContainsKey(error.Key)).Select(error => error.ToString()));
        return loaded.Configuration?.Clusters
            .Select(cluster => WithUser(hasEndpoints ? cluster : cluster with { Name = "", Endpoints = [] })).ToList() ?? [];
    }

    // As in etcdctl, a password may follow the name after a colon.
    private ClusterConfiguration WithUser(ClusterConfiguration cluster) => cluster.Auth is null && IsSet(AuthSettings.Username)
        ? cluster with { Auth = new AuthConfiguration { Username = GetValues(AuthSettings.Username).First().Split(':')[0] } }
        : cluster;

    private bool IsSet(Setting setting) => GetValues(setting).Any();

    private IEnumerable<string> GetValues(Setting setting) =>
        CommandLineSettings.GetValues(setting, context.Flags, GetVariable).Select(value => value.Text);

    /// <summary>
    /// The shell's endpoints may be those of another cluster, as after an earlier paste, so they never replace those of the file. Only a
    /// file with one cluster takes any settings from variables.
    /// </summary>
    private string? GetVariable(string name) => _clustersInFile switch
    {
        > 1 => null,
        1 when EndpointSettings.Any(setting => setting.Variables.Contains(name)) => null,
        _ => context.Environment.GetVariable(name),
    };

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
