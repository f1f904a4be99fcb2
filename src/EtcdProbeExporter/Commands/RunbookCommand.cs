using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Views;

namespace EtcdProbeExporter.Commands;

/// <summary>The verb <c>runbook</c>: prints one with the addresses of a cluster in its commands, or the list of all.</summary>
internal sealed class RunbookCommand() : Verb("runbook", Cluster, Endpoint, Exporter, HttpConfigFile)
{
    private static readonly VerbFlag<string?> Cluster = new(
        "--cluster", ValueForms.Text("name"), "the cluster, where the configuration file or the exporter has several");

    private static readonly VerbFlag<string?> Endpoint = new(
        "--endpoint", ValueForms.Text("host:port"), "the endpoint that the alert names");

    private static readonly VerbFlag<Uri?> Exporter = new(
        "--exporter", ValueForms.ExporterUrl,
        "a running exporter that watches the cluster: it knows who leads, what members are called and where they run");

    private static readonly VerbFlag<string?> HttpConfigFile = new(
        "--http.config.file", ValueForms.File, "password and TLS for asking that exporter, as in promtool: basic_auth, tls_config");

    public override bool TakesWord => true;

    protected override string Usage => """
        Usage: etcd-probe-exporter runbook [NAME] [flags]

        Prints what to do about the alert of that name: first the one thing to do now,
        then remedy, meaning and diagnosis. Its commands have the addresses and the
        paths of certificates that check would use, or that a running exporter knows;
        never a password. Without a name the list of all. Exit code: 0, or 2 wrong
        usage, or no such runbook.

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
            call.Errors.Refuse(new ConfigurationError(QuotedText.Of(asked), null, "no such runbook; "
                + (nearest is null ? "etcd-probe-exporter runbook lists them" : $"did you mean {nearest}?")));
        }

        var subject = new RunbookSubject(call, call.Read(Cluster), call.Read(Endpoint), call.Read(Exporter), call.Read(HttpConfigFile));
        var facts = name is null || call.Errors.HasErrors ? new RunbookFacts() : await subject.FindAsync(name, cancellationToken);
        return call.Errors.HasErrors ? call.Refuse()
            : call.Answer(name is null ? RunbookText.List() : RunbookText.Of(name, new RunbookValues(facts), call.Environment.OutputWidth));
    }

    /// <summary>Those that say which cluster is meant, and how it is reached.</summary>
    protected override bool Reads(Setting setting) =>
        setting == ConfigurationFile.Location
        || (setting is Setting<ClusterConfiguration> { IsForAllClusters: false } && setting != ClusterSettings.Name);
}
