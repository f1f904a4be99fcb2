using System.Text;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Generator;

/// <summary>Generates docs/rules.md from the parsed rule templates.</summary>
internal static class AlertReference
{
    public static string Generate()
    {
        var text = new StringBuilder(
            """
            # Alert reference

            This page lists every alert and rule setting. Override a setting with `etcd-probe-exporter rules --set KEY=VALUE` or in the
            `--values` file. See [alerting.md](alerting.md) for an overview and an example.

            The status page and `check` take their thresholds from `--rules.profile` and `--rules.values`. A finding has the default
            severity of its alert. Purely informational findings have severity `info`.

            Some alerts have several rules, such as a critical rule (`page`) and a warning rule (`ticket`), or one based on probes and one
            based on etcd's own metrics. Their settings have a prefix that identifies the rule, as in `EtcdWalFsyncSlow.page_for`.

            This page is generated from `src/EtcdProbeExporter/Alerting/Templates` by `./eng/generate.sh`.

            ## Alerts

            | Alert and runbook | Severity | Fires after | Keeps firing for | Thresholds | Summary |
            |---|---|---|---|---|---|

            """);
        foreach (var alert in AlertCatalog.All)
        {
            var thresholds = string
                .Join(", ", alert.Thresholds.Select(n => $"`{n.Key[(alert.Name.Length + 1)..]}` {n.Default}"));
            var forDuration = alert.ForSetting is null ? "immediately" : alert.ForSetting.Default;
            text.Append(
                $"| [{alert.Name}](../rules/runbooks/{alert.Name}.md) | {alert.Severity.Label()} | {forDuration} | "
                    + $"{RuleValues.Default.GetKeepFiringFor(alert)} | {thresholds} | {alert.Summary} |\n");
        }

        text.Append("\n## General settings\n\n");
        AppendSettingsTable(text, RuleSettings.General);
        text.Append("\n## Thresholds\n\n");
        AppendSettingsTable(text, RuleSettings.All.Except(RuleSettings.General));
        text.Append(
            """

            ## Per-rule settings

            - `for`: how long the condition must hold before the alert fires. Rules that always fire immediately do not have this setting.
            - `enabled`: set to `false` to omit the rule.
            - `severity`: `critical`, `warning`, `info` or `none`.

            | Rule | Keys |
            |---|---|

            """);
        foreach (var alert in AlertCatalog.All)
        {
            var keys = string.Join(", ", alert.Settings.Except(alert.Thresholds).Select(s => $"`{s.Key}`"));
            text.Append($"| {alert.Name}, {alert.Severity.Label()} | {keys} |\n");
        }

        text.Append("\n## Profiles\n\n| Profile | Settings |\n|---|---|\n");
        foreach (var (name, values) in RuleValuesLoader.Profiles)
        {
            text.Append($"| `{name}` | {string.Join(", ", values.Select(value => $"`{value}`"))} |\n");
        }

        return text.ToString();
    }

    private static void AppendSettingsTable(StringBuilder text, IEnumerable<RuleSetting> settings)
    {
        text.Append("| Key | Default and limits | Description |\n|---|---|---|\n");
        foreach (var setting in settings)
        {
            var defaultValue = setting.Default is { Length: > 0 } value ? $"`{value}`" : "none";
            var allowed = string.Join("; ", new[] { defaultValue, setting.Limits ?? setting.Parser.Limits }.OfType<string>());
            text.Append($"| `{setting.Key}` | {allowed} | {setting.Help} |\n");
        }
    }
}
