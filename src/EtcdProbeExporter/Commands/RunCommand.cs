using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Commands;

/// <summary>The <c>run</c> subcommand, which is the default.</summary>
internal sealed class RunCommand() : Verb("run")
{
    protected override string Usage => """
        Usage: etcd-probe-exporter [run] [flags]

        Probes etcd continuously and serves metrics, the status page and incidents over
        HTTP.

        Exit codes: 0 stopped by SIGTERM or SIGINT, 1 runtime error, 2 invalid usage or
        configuration.

        """;

    public override Task<int> RunAsync(CommandCall call, CancellationToken cancellationToken) =>
        call.ProbeAsync(call.Serve, cancellationToken);

    protected override bool Reads(Setting setting) => !setting.IsOfCheck;
}
