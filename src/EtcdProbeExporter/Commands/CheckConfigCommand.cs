using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Commands;

/// <summary>The verb <c>check-config</c>.</summary>
internal sealed class CheckConfigCommand() : Verb("check-config")
{
    protected override string Usage => """
        Usage: etcd-probe-exporter check-config [flags]

        Reads flags, variables and the configuration file as the exporter would, and
        prints what is in effect, with secrets hidden. Exit code: 0 good, 2 refused,
        with all errors at once.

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
