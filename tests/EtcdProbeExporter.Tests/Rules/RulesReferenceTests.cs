using System.Text;
using EtcdProbeExporter.Commands;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Rules;

namespace EtcdProbeExporter.Tests.Rules;

/// <summary>docs/rules.md is generated from the alert catalog. Run with UPDATE_REFERENCE=1 to regenerate it.</summary>
public sealed class RulesReferenceTests
{
    [Fact]
    public void The_reference_says_what_the_table_says()
    {
        var path = Path.Combine(Repository.Root, "docs/rules.md");
        if (Environment.GetEnvironmentVariable("UPDATE_REFERENCE") == "1")
        {
            File.WriteAllText(path, Reference());
        }

        File.ReadAllText(path).Should().Be(Reference(), "UPDATE_REFERENCE=1 regenerates it");
    }

    private static string Reference()
    {
        var text = new StringBuilder(
            """
            # Alert reference

            This page lists every alert and rule setting. Override a setting with `etcd-probe-exporter rules --set KEY=VALUE` or in the
            `--values` file. See [alerting.md](alerting.md) for an overview and an example.

            The status page and `check` use the default thresholds, and a finding has the severity of its alert. Purely informational
            findings have severity `info`.

            Some alerts have several rules, such as a critical rule (`page`) and a warning rule (`ticket`), or one based on probes and one
            based on etcd's own metrics. Their settings have a prefix that identifies the rule, as in `EtcdWalFsyncSlow.page_for`.

            This page is generated from `src/EtcdProbeExporter/Rules/Templates` by `UPDATE_REFERENCE=1 dotnet test --filter RulesReference`.

            ## Alerts

            | Alert and runbook | Severity | Fires after | Thresholds | Summary |
            |---|---|---|---|---|

            """);
        foreach (var alert in Alerts.All)
        {
            var numbers = string
                .Join(", ", alert.Numbers.Select(n => $"`{n.Key[(alert.Name.Length + 1)..]}` {n.Default}"));
            var lasting = alert.For is null ? "immediately" : alert.For.Default;
            text.Append(
                $"| [{alert.Name}](../rules/runbooks/{alert.Name}.md) | {alert.Severity.Label()} | {lasting} | {numbers} | "
                    + $"{alert.Summary} |\n");
        }

        text.Append("\n## General settings\n\n");
        Append(text, RuleSettings.General);
        text.Append("\n## Thresholds\n\n");
        Append(text, RuleSettings.All.Except(RuleSettings.General));
        text.Append(
            """

            ## Per-rule settings

            - `for`: how long the condition must hold before the alert fires. Rules that always fire immediately do not have this setting.
            - `enabled`: set to `false` to omit the rule.
            - `severity`: `critical`, `warning`, `info` or `none`.

            | Rule | Keys |
            |---|---|

            """);
        foreach (var alert in Alerts.All)
        {
            var keys = string.Join(", ", alert.Settings.Except(alert.Numbers).Select(s => $"`{s.Key}`"));
            text.Append($"| {alert.Name}, {alert.Severity.Label()} | {keys} |\n");
        }

        text.Append("\n## Profiles\n\n| Profile | Settings |\n|---|---|\n");
        foreach (var (name, values) in SiteValues.Profiles)
        {
            text.Append($"| `{name}` | {string.Join(", ", values.Select(value => $"`{value}`"))} |\n");
        }

        return text.ToString();
    }

    private static void Append(StringBuilder text, IEnumerable<RuleSetting> settings)
    {
        text.Append("| Key | Default and limits | Description |\n|---|---|---|\n");
        foreach (var setting in settings)
        {
            var preset = setting.Default is { Length: > 0 } value ? $"`{value}`" : "none";
            var allowed = string.Join("; ", new[] { preset, setting.Limits ?? setting.Form.Limits }.OfType<string>());
            text.Append($"| `{setting.Key}` | {allowed} | {setting.Help} |\n");
        }
    }
}
