using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Configuration.Settings;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Cli.Check;

/// <summary>The <c>check</c> subcommand. It announces the writes that it will make, and the host then runs the probes.</summary>
internal sealed class CheckCommand() : CliCommand("check", [.. CheckSettings.Group.All])
{
    public override bool SelectsCluster => true;

    protected override string Usage => """
        Usage: etcd-probe-exporter check [flags] [-o json]

        Runs one round of probes against every endpoint and each cluster. Prints a
        table like etcdctl endpoint status, with latencies and findings, and each
        member's own measurements. If something is slow, check observes the cluster for
        a few seconds longer.

        By default, check writes one small key per endpoint under /etcd-probe/. Use
        --write none for a read-only check.

        All configured clusters are checked, unless --cluster.name selects one of them,
        or --shard and --total-shards select those of one shard.

        Exit codes: 0 healthy, 1 problems found, 2 invalid usage or configuration.

        """;

    public override Task<int> RunAsync(CommandContext context, CancellationToken cancellationToken) => context.RunHostedAsync(
        async (loaded, environment, token) =>
        {
            context.Warn(loaded.Warnings);
            if (loaded.Configuration.Clusters.Count == 0)
            {
                return context.Fail($"{loaded.Configuration.Shard} has no clusters to check", ExitCode.Usage);
            }

            if (environment.ErrorIsTerminal || loaded.Configuration.Check is { IsOutputExplicit: true, Output: CheckOutput.Table })
            {
                await environment.Error.WriteAsync(FormatWriteNotice(loaded.Configuration.Clusters), CancellationToken.None);
            }

            var exitCode = await context.Check(
                loaded with { CommandLineUser = AuthSettings.FromFlags(context.Flags, context.Errors) }, environment, token);
            if (exitCode == ExitCode.Failure)
            {
                DefaultEndpointHint.Write(context);
            }

            return exitCode;
        },
        cancellationToken);

    protected override bool UsesSetting(Setting setting) =>
        setting is Setting<ClusterConfiguration> || setting.IsCheckOnly || setting == ConfigurationFile.Location
        || ShardSettings.Group.All.Contains(setting);

    /// <summary>
    /// Returns one line for each distinct kind of write that the check will make, as a warning for users who run it against a production
    /// cluster. The result is empty if the check is read-only.
    /// </summary>
    public static string FormatWriteNotice(IEnumerable<ClusterConfiguration> clusters) => string.Concat(
        clusters.Select(cluster => DescribeWrites(cluster.Probe)).OfType<string>().Distinct()
            .Select(description => TextWrapper.Wrap($"{description} (read-only: --write none)", 0, "  ", HelpText.Width)));

    private static string? DescribeWrites(ProbeConfiguration probe) => probe.Write switch
    {
        WriteMode.Put => $"writing one small key per endpoint under {QuotedText.QuoteIfNeeded(probe.KeyPrefix)}",
        WriteMode.Commit => "sending a no-op transaction through each endpoint",
        _ => null,
    };
}
