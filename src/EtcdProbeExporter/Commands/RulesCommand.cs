using EtcdProbeExporter.Common;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Commands;

/// <summary>The <c>rules</c> subcommand, which prints the Prometheus rules or writes them and the related files to a directory.</summary>
internal sealed class RulesCommand() : Verb("rules", Output, Set, Profile, Values)
{
    private static readonly VerbFlag<string?> Output = new(
        "--output -o", ValueForms.Text("directory"), "write all files to this directory instead of printing the rules");

    private static readonly VerbFlag<string?> Set =
        new("--set", ValueForms.Text("key=value"), "set a threshold, duration or selector; may be repeated") { IsRepeatable = true };

    private static readonly VerbFlag<string?> Profile = new(
        "--profile", ValueForms.Text("name"),
        $"apply a preset group of values: {string.Join(", ", SiteValues.Profiles.Keys.Where(name => name != "default"))}");

    private static readonly VerbFlag<string?> Values = new(
        "--values", ValueForms.File, "YAML file with the same keys as --set; --set takes precedence");

    public override string Help => base.Help
        + "\nKeys that apply to all rules:\n"
        + string.Concat(RuleSettings.General.Select(setting => HelpText.Entry(setting.Key, Explanation(setting))))
        + "\nPer-alert keys and their defaults (every alert also has ALERT.enabled and\nALERT.severity):\n"
        + string.Concat(Alerts.All.SelectMany(alert => alert.Settings.Except([alert.Enabled, alert.SeverityInForce])).Distinct()
            .Select(setting => $"  {setting.Key}={setting.Default}\n"));

    protected override string Usage => """
        Usage: etcd-probe-exporter rules [flags]

        Prints the Prometheus rules. With --output, writes the rules, runbooks, Grafana
        dashboards and an example Alertmanager configuration to a directory.

        Exit codes: 0 success, 2 invalid usage or the files could not be written.

        """;

    public override Task<int> RunAsync(CommandCall call, CancellationToken cancellationToken) => Task.FromResult(Run(call));

    private static int Run(CommandCall call)
    {
        var (values, folder) = (call.Given(Values), call.Given(Output));
        var site = SiteValues.Read(
            [.. call.Line.Texts(Set).Select(TypedText.Of)],
            call.Read(Profile),
            call.Files.Read(values) is { } text ? (values.Text, text) : null,
            call.Errors);
        if (!call.Errors.HasErrors && !folder.IsNone)
        {
            call.Errors.Refuse(folder, OutputFolder.Write(folder.Text, ShippedFiles.For(site)));
        }

        return call.Errors.HasErrors ? call.Refuse()
            : folder.IsNone ? call.Answer("groups:\n" + RulesText.Groups(site))
            : call.Answer($"wrote {ShippedFiles.For(site).Count} files to {folder.Text}\n{AskForAddresses(site)}");
    }

    private static IEnumerable<string> Explanation(RuleSetting setting) => setting.Help.Split(' ')
        .Concat(setting.Default.Length is 0 or > HelpText.Width - HelpText.Column ? [] : [$"[default {setting.Default}]"]);

    /// <summary>
    /// Returns a hint to set the dashboard and runbook URLs. Only the user knows them, and a broken link is usually not noticed until an
    /// incident.
    /// </summary>
    private static string AskForAddresses(RuleValues site)
    {
        string[] asked =
        [
            .. site.Text("dashboard_url").Length > 0 ? Array.Empty<string>() : ["--set dashboard_url=https://GRAFANA"],
            .. site.Text("runbook_url").Length > 0 ? Array.Empty<string>() : ["--set runbook_url=https://RUNBOOKS/{name}"],
        ];
        return asked.Length == 0 ? ""
            : $"alerts link to pages served by the exporter; to link to your own, use {string.Join(" and ", asked)}\n";
    }
}
