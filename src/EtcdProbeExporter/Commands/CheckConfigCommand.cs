using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Commands;

/// <summary>The <c>check-config</c> subcommand, which validates and prints the effective configuration.</summary>
internal sealed class CheckConfigCommand() : Verb("check-config")
{
    protected override string Usage => """
        Usage: etcd-probe-exporter check-config [flags]

        Validates the flags, environment variables and configuration file, and prints
        the effective configuration with secrets redacted. All errors are reported in
        one run.

        Exit codes: 0 valid, 2 invalid usage or configuration.

        """;

    public override Task<int> RunAsync(CommandCall call, CancellationToken cancellationToken) => Task.FromResult(Run(call));

    protected override bool Reads(Setting setting) => !setting.IsOfCheck;

    private static int Run(CommandCall call)
    {
        var loaded = call.Loader.Load();
        if (call.Accept(loaded) is not { } configuration)
        {
            return call.Refuse();
        }

        call.Warn(loaded.Warnings);
        if (Journal.ObjectionTo(configuration.Journal) is { } unwritable)
        {
            call.Fail(unwritable);
            return call.Refuse();
        }

        return call.Answer(EffectiveConfiguration.Print(configuration));
    }
}
