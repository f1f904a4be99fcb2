using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Views;

namespace EtcdProbeExporter.Commands;

/// <summary>The <c>runbook</c> subcommand, which prints a runbook with a cluster's addresses filled in, or lists all runbooks.</summary>
internal sealed class RunbookCommand() : Verb("runbook", Cluster, Endpoint, Exporter, HttpConfigFile)
{
    private static readonly VerbFlag<string?> Cluster = new(
        "--cluster", ValueForms.Text("name"), "cluster to use if the configuration file or the exporter has more than one");

    private static readonly VerbFlag<string?> Endpoint = new(
        "--endpoint", ValueForms.Text("host:port"), "affected endpoint, from the alert's etcd_endpoint label");

    private static readonly VerbFlag<Uri?> Exporter = new(
        "--exporter", ValueForms.ExporterUrl,
        "URL of a running exporter that monitors the cluster; used to look up the leader and the members' names and nodes");

    private static readonly VerbFlag<string?> HttpConfigFile = new(
        "--http.config.file", ValueForms.File, "HTTP client configuration for --exporter (basic_auth, tls_config), as in promtool");

    public override bool TakesWord => true;

    protected override string Usage => """
        Usage: etcd-probe-exporter runbook [NAME] [flags]

        Prints the runbook for the alert NAME: the first step, followed by mitigation,
        meaning and diagnosis. Without NAME, lists all runbooks.

        The commands in the runbook are filled in with your cluster's endpoints and
        certificate paths. These come from the same settings that check uses, or from a
        running exporter (--exporter). Passwords are never printed.

        Exit codes: 0 success, 2 invalid usage or unknown runbook.

        Examples:
          etcd-probe-exporter runbook EtcdDiskStalled --endpoints 10.0.0.1,10.0.0.2
          etcd-probe-exporter runbook EtcdDiskStalled --exporter http://EXPORTER:10379

        """;

    public override async Task<int> RunAsync(CommandCall call, CancellationToken cancellationToken)
    {
        var asked = call.Line.Word;
        var names = Alerts.All.Select(alert => alert.Name).Distinct().ToList();
        var name = names.Find(known => known.Equals(asked, StringComparison.OrdinalIgnoreCase));
        if (asked is not null && name is null)
        {
            var nearest = NearestName.Find(asked, names);
            call.Errors.Refuse(new ConfigurationError(QuotedText.Of(asked), null, "unknown runbook; "
                + (nearest is null ? "run 'etcd-probe-exporter runbook' to list all runbooks" : $"did you mean {nearest}?")));
        }

        var subject = new RunbookSubject(call, call.Read(Cluster), call.Read(Endpoint), call.Read(Exporter), call.Read(HttpConfigFile));
        var facts = name is null || call.Errors.HasErrors ? new RunbookFacts() : await subject.FindAsync(name, cancellationToken);
        return call.Errors.HasErrors ? call.Refuse()
            : call.Answer(name is null ? RunbookText.List() : RunbookText.Of(name, new RunbookValues(facts), call.Environment.OutputWidth));
    }

    /// <summary>Selects the settings that identify the cluster and specify how to connect to it.</summary>
    protected override bool Reads(Setting setting) =>
        setting == ConfigurationFile.Location
        || (setting is Setting<ClusterConfiguration> { IsForAllClusters: false } && setting != ClusterSettings.Name);
}

/// <summary>
/// Determines which cluster a runbook is for, and collects the values to fill in. They come from flags, environment variables and the
/// configuration file, as for <c>check</c>, and from a running exporter if one is specified. A source that fails only causes a warning, so
/// the runbook is still printed.
/// </summary>
internal sealed class RunbookSubject(CommandCall call, string? clusterName, string? endpoint, Uri? exporter, string? httpConfigFile)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <summary>The settings that locate etcd. If none of them is set, the endpoints are unknown.</summary>
    private static readonly Setting[] Places = [ClusterSettings.Endpoints, ClusterSettings.DiscoverySrv, ConfigurationFile.Location];

    /// <summary>The certificate settings. These are local paths, so they apply even if the endpoints come from an exporter.</summary>
    private static readonly Setting[] Credentials = [TlsSettings.CaFile, TlsSettings.CertFile, TlsSettings.KeyFile];

    /// <summary>The settings that are not loaded. They are never printed, and etcdctl can prompt for the password.</summary>
    private static readonly Setting[] Secrets = [AuthSettings.Username, AuthSettings.Password];

    /// <summary>Resolves the context for a runbook. The result is valid only if no command-line errors were recorded.</summary>
    public async Task<RunbookFacts> FindAsync(string runbook, CancellationToken cancellationToken)
    {
        var clusters = await ConfiguredAsync(cancellationToken);
        var (address, objection) = endpoint is not null && Named(clusters) is null
            ? EndpointAddress.Parse(endpoint, clusters.Any(c => c.Endpoints.Any(e => e.IsTls)))
            : default;
        if (objection is not null)
        {
            call.Errors.Refuse(new ConfigurationError("--endpoint", endpoint, objection));
        }

        var meant = clusters.Where(c => clusterName is not null ? c.Name == clusterName : endpoint is null || Named([c]) is not null)
            .ToList();
        var own = meant is [var one] ? one : clusters is [var only] && (clusterName is null || exporter is not null) ? only : null;
        if (exporter is not null && await WatchedAsync(runbook, address, own?.Tls, cancellationToken) is { } watched)
        {
            return own?.Tls is { } tls && (tls.CaFile ?? tls.CertFile) is not null ? watched.With(own) : watched;
        }

        if (own is null && clusters.Any(c => c.Name.Length > 0) && !call.Errors.HasErrors)
        {
            call.Warn("cannot fill in the endpoints; select a cluster with --cluster "
                + $"(available: {RunbookFacts.Some([.. clusters.Select(c => c.Name)])})");
        }

        return RunbookFacts.Of(own ?? new ClusterConfiguration { Name = "", Endpoints = [] }, Named(clusters) ?? address);
    }

    private EndpointAddress? Named(IEnumerable<ClusterConfiguration> clusters) =>
        clusters.SelectMany(c => c.Endpoints).FirstOrDefault(e => e.Label == endpoint || e.Authority == endpoint);

    /// <summary>
    /// Returns the locally configured clusters. The list is empty if nothing is configured. If only certificates are configured, it
    /// contains one cluster without endpoints.
    /// </summary>
    private async Task<IReadOnlyList<ClusterConfiguration>> ConfiguredAsync(CancellationToken cancellationToken)
    {
        var isPlaced = Places.Any(IsGiven);
        if (!isPlaced && !Credentials.Any(IsGiven))
        {
            return [];
        }

        var given = call.Flags.Where(flag => !Secrets.Any(secret => secret.Flag == flag.Key)).ToDictionary();
        var loader = new ConfigurationLoader(
            given,
            name => Secrets.Any(secret => secret.Variables.Contains(name)) ? null : call.Environment.Variable(name),
            call.Environment.ReadFile)
        {
            SkipsPem = true,
        };
        var loaded = await new SrvEndpoints(call.Environment.Services).AddAsync(loader.LoadAgain(), cancellationToken);
        call.Errors.Refuse(loaded.Errors.Where(error => call.Flags.ContainsKey(error.Key)));
        call.Warn(loaded.Errors.Where(error => !call.Flags.ContainsKey(error.Key)).Select(error => error.ToString()));
        return loaded.Configuration?.Clusters
            .Select(cluster => WithUser(isPlaced ? cluster : cluster with { Name = "", Endpoints = [] })).ToList() ?? [];
    }

    private ClusterConfiguration WithUser(ClusterConfiguration cluster) =>
        cluster.Auth is null && IsGiven(AuthSettings.Username) ? cluster with { Auth = new AuthConfiguration { Username = "" } } : cluster;

    private bool IsGiven(Setting setting) => TypedValues.Given(setting, call.Flags, call.Environment.Variable).Any();

    /// <summary>Fetches the context from the exporter. Returns null if the request fails or no single cluster matches.</summary>
    private async Task<RunbookFacts?> WatchedAsync(
        string runbook, EndpointAddress? address, TlsConfiguration? tls, CancellationToken cancellationToken)
    {
        var client = ExporterCall.ClientOf(httpConfigFile, tls, call.Environment.ReadFile, call.Errors);
        if (call.Errors.HasErrors)
        {
            return null;
        }

        var label = endpoint?.Contains("://", StringComparison.Ordinal) == true ? address?.Authority : endpoint; // Labels have no scheme.
        var query = string.Join('&', new[] { ("cluster", clusterName), ("endpoint", label) }
            .Where(asked => asked.Item2 is not null).Select(asked => $"{asked.Item1}={Uri.EscapeDataString(asked.Item2!)}"));
        var (facts, objection) = await ExporterCall.ReadAsync(
            exporter!, client, $"runbooks/{runbook}.json?{query}", RunbookJsonContext.Default.RunbookFacts, Patience, cancellationToken);
        if (facts?.Cluster is not null)
        {
            return facts;
        }

        call.Warn(objection ?? $"the exporter at {exporter} found no unique matching cluster; select one with --cluster "
            + $"(available: {RunbookFacts.Some(facts!.Choices)})");
        return null;
    }
}
