using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Configuration.Settings;
using EtcdProbeExporter.Parsing;
using EtcdProbeExporter.Runbooks;

namespace EtcdProbeExporter.Cli;

/// <summary>The <c>runbook</c> subcommand, which prints a runbook with a cluster's addresses filled in, or lists all runbooks.</summary>
internal sealed class RunbookCommand() : CliCommand("runbook", Cluster, Endpoint, Exporter, HttpConfigFile, KeyPrefix)
{
    private static readonly CommandFlag<string?> Cluster = new(
        "--cluster", ValueParsers.Text("name"), "cluster to use if the configuration file or the exporter has more than one");

    private static readonly CommandFlag<string?> Endpoint = new(
        "--endpoint", ValueParsers.Text("host:port"), "affected endpoint, from the alert's etcd_endpoint label");

    private static readonly CommandFlag<Uri?> Exporter = new(
        "--exporter", ValueParsers.ExporterUrl,
        "URL of a running exporter that monitors the cluster; used to look up the first step and the members' names and nodes");

    private static readonly CommandFlag<string?> HttpConfigFile = new(
        "--http.config.file", ValueParsers.File, "HTTP client configuration for --exporter (basic_auth, tls_config), as in promtool");

    private static readonly CommandFlag<string?> KeyPrefix = new(
        RunbookCommandLine.KeyPrefixFlag, ValueParsers.Text("prefix"), "the exporter's probe.key_prefix, without a configuration file");

    public override bool HasPositionalArgument => true;

    protected override string Usage => """
        Usage: etcd-probe-exporter runbook [NAME] [flags]

        Prints the runbook for the alert NAME: its meaning, impact, diagnosis and
        mitigation. NAME can also be a shared procedure, such as Platforms. Without
        NAME, lists all runbooks.

        The commands in the runbook are filled in with your cluster's endpoints and
        certificate paths. These come from the same settings that check uses, or from a
        running exporter (--exporter). Passwords are never printed.

        Exit codes: 0 success, 2 invalid usage or unknown runbook.

        Examples:
          etcd-probe-exporter runbook EtcdDiskStalled --endpoints 10.0.0.1,10.0.0.2
          etcd-probe-exporter runbook EtcdDiskStalled --exporter http://EXPORTER:10379

        """;

    public override async Task<int> RunAsync(CommandContext context, CancellationToken cancellationToken)
    {
        var requested = context.Arguments.PositionalArgument;
        var names = Runbook.All.Select(runbook => runbook.Name).ToList();
        var name = names.Find(known => known.Equals(requested, StringComparison.OrdinalIgnoreCase));
        if (requested is not null && name is null)
        {
            var nearest = NameSuggester.Suggest(requested, names);
            context.Errors.Add(new ConfigurationError(QuotedText.Quote(requested), null, "unknown runbook; "
                + (nearest is null ? "run 'etcd-probe-exporter runbook' to list all runbooks" : $"did you mean {nearest}?")));
        }

        var resolver = new RunbookContextResolver(
            context, context.ReadFlag(Cluster), context.ReadFlag(Endpoint), context.ReadFlag(Exporter), context.ReadFlag(HttpConfigFile));
        var keyPrefix = context.ReadFlag(KeyPrefix);
        if (context.Errors.HasErrors)
        {
            return context.ReportErrors();
        }

        if (name is null)
        {
            return context.WriteResult(RunbookTextFormatter.FormatIndex());
        }

        var runbookContext = await resolver.ResolveAsync(name, cancellationToken);
        if (context.Errors.HasErrors)
        {
            return context.ReportErrors();
        }

        var substitutions = new RunbookSubstitutions(runbookContext with { KeyPrefix = keyPrefix ?? runbookContext.KeyPrefix });
        return context.WriteResult(RunbookTextFormatter.Format(Runbook.Find(name)!, substitutions, context.Environment.OutputWidth));
    }

    /// <summary>Selects the settings that identify the cluster and specify how to connect to it.</summary>
    protected override bool UsesSetting(Setting setting) =>
        setting == ConfigurationFile.Location
        || (setting is Setting<ClusterConfiguration> { AppliesToAllClusters: false } && setting != ClusterSettings.Name);
}
