using System.Text.Json;
using System.Text.Json.Nodes;
using EtcdProbeExporter.Alerting;

namespace EtcdProbeExporter.Generator;

/// <summary>
/// Writes the parsed rule templates as the chart's files/rules.json. Each part that depends on a setting becomes
/// <c>${KIND:ARGUMENT}</c>, which the chart's _rules.tpl replaces.
/// </summary>
internal static class ChartRules
{
    public static JsonObject Generate()
    {
        var placeholders = new SortedSet<string>(StringComparer.Ordinal);
        JsonNode[] groups =
        [
            .. AlertCatalog.Files.SelectMany(file => file.Groups).Select(group => new JsonObject
            {
                ["name"] = group.Name,
                ["rules"] = new JsonArray([.. group.Rules.Select(rule => Describe(rule, Format))]),
            }),
        ];
        return new JsonObject
        {
            ["placeholders"] = new JsonArray([.. placeholders.Select(placeholder => (JsonNode)placeholder)]),
            ["groups"] = new JsonArray(groups),
        };

        string Format(RuleText text) => text.Render(part =>
        {
            var placeholder = $"{JsonNamingPolicy.SnakeCaseLower.ConvertName(part.Kind.ToString())}:{part.Argument}";
            placeholders.Add(placeholder);
            return $"${{{placeholder}}}";
        });
    }

    private static JsonObject Describe(Rule rule, Func<RuleText, string> format)
    {
        if (rule is not Alert alert)
        {
            var record = new JsonObject { ["record"] = rule.Name, ["expr"] = format(rule.Expression) };
            if (rule.Labels.Count > 0)
            {
                record["labels"] = new JsonObject(rule.Labels.Select(l => KeyValuePair.Create(l.Key, (JsonNode?)l.Value)));
            }

            return record;
        }

        var description = new JsonObject
        {
            ["alert"] = alert.Name,
            ["enabled"] = alert.EnabledSetting.Key,
            ["expr"] = format(alert.Expression),
            ["labels"] = new JsonObject { ["severity"] = alert.SeveritySetting.Key },
            ["annotations"] = new JsonObject
            {
                ["summary"] = alert.Summary,
                ["description"] = format(alert.Description),
                ["runbook_url"] = format(alert.DefaultRunbookUrl),
                ["dashboard_url"] = format(Alert.DefaultDashboardUrl),
            },
            ["dashboard"] = alert.DashboardPath,
        };
        if (alert.IsAboutCluster)
        {
            description["annotations"]!["diagnosis"] = format(Alert.Diagnosis);
        }

        foreach (var (name, value) in alert.Labels)
        {
            description["labels"]![name] = value;
        }

        if (alert.MinKeepFiringFor is not null)
        {
            description["minKeepFiringFor"] = alert.MinKeepFiringFor;
        }

        if (alert.ForSetting is not null)
        {
            description["for"] = alert.ForSetting.Key;
        }

        return description;
    }
}
