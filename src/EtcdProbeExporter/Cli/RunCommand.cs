using EtcdProbeExporter.Configuration.Settings;

namespace EtcdProbeExporter.Cli;

/// <summary>The <c>run</c> subcommand, which is the default.</summary>
internal sealed class RunCommand() : CliCommand("run")
{
    protected override string Usage => """
        Usage: etcd-probe-exporter [run] [flags]

        Probes etcd continuously and serves metrics, the status page and incidents over
        HTTP.

        Exit codes: 0 stopped by SIGTERM or SIGINT, 1 runtime error, 2 invalid usage or
        configuration.

        """;

    public override Task<int> RunAsync(CommandContext context, CancellationToken cancellationToken) =>
        context.RunHostedAsync(context.Serve, cancellationToken);

    protected override bool UsesSetting(Setting setting) => !setting.IsCheckOnly;
}
