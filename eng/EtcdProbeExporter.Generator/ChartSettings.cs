using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Configuration.Settings;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Generator;

/// <summary>Generates the chart's files/settings.json, with the defaults and limits that a JSON schema cannot express.</summary>
internal static class ChartSettings
{
    public static JsonObject Generate() => new()
    {
        ["config"] =
            ToObject(SettingCatalog.All.Where(setting => setting is { Path: not null, Parser.Name: "duration" or "number" or "size" })
            .Select(setting => (setting.Name, (JsonNode)DescribeSetting(setting)))),

        // Maps each flag and environment variable to the setting that it overrides.
        ["overrides"] = ToObject(SettingCatalog.All.Where(setting => !setting.IsCheckOnly)
            .SelectMany(setting => setting.Flags.Concat(setting.Variables).Select(name => (name, (JsonNode)setting.Name)))),
        ["profiles"] = ToObject(RuleValuesLoader.Profiles.Select(profile =>
            (profile.Key, (JsonNode)ToObject(profile.Value.Select(set => (set.Split('=')[0], (JsonNode)set.Split('=')[1])))))),
        ["reservedLabels"] = new JsonArray([.. RuleValueParser.ReservedLabels.Select(label => (JsonNode)label)]),
        ["rules"] = ToObject(AlertCatalog.Settings.Where(setting => setting.Kind != "label").DistinctBy(setting => setting.Key)
            .Select(setting => (setting.Key, (JsonNode)DescribeRuleSetting(setting)))),
    };

    public static JsonObject ToObject(IEnumerable<(string Key, JsonNode Value)> entries) =>
        new(entries.Select(entry => KeyValuePair.Create(entry.Key, (JsonNode?)entry.Value)));

    private static JsonObject DescribeSetting(Setting setting)
    {
        var entry = new JsonObject { ["kind"] = setting.Parser.Name, ["default"] = setting.DefaultText };

        // The limit of probe.timeout depends on the interval, so the chart checks it separately.
        if (setting != ProbeSettings.Timeout)
        {
            var limits = setting.Parser.ConstraintDescription!;
            AddLimits(entry, limits, text => Parse(setting.Parser, new RawSetting(text, new SettingOrigin(setting.Name))));
            entry["allowsZero"] = limits.StartsWith("0s (off)", StringComparison.Ordinal);
        }

        return entry;
    }

    private static double Parse(ValueParser parser, RawSetting raw) => parser switch
    {
        ValueParser<TimeSpan> duration => duration.Parse(raw).Value.TotalSeconds,
        ValueParser<long> size => size.Parse(raw).Value,
        _ => double.Parse(raw.Text, CultureInfo.InvariantCulture),
    };

    private static JsonObject DescribeRuleSetting(RuleSetting setting)
    {
        var entry = new JsonObject { ["kind"] = setting.Kind, ["default"] = setting.Default };
        if (setting.Limits is { } limits)
        {
            AddLimits(entry, limits, text => setting.Parser.Parse(text).Number);
        }

        if (setting.Kind == "edge")
        {
            entry["limits"] = setting.Parser.Limits;
            entry["choices"] = new JsonArray([.. RuleValueParser.BucketBounds.Select(bound => (JsonNode)bound)]);
        }

        var relatedKeys = new[]
        {
            ("below", setting.LessThanKey), ("scalesWith", setting.ScalesWithKey), ("shrinksWith", setting.ShrinksWithKey),
            ("twice", setting.TwiceKey),
        };
        foreach (var (name, key) in relatedKeys)
        {
            if (key is not null)
            {
                entry[name] = key;
            }
        }

        return entry;
    }

    private static void AddLimits(JsonObject entry, string limits, Func<string, double> parse)
    {
        var match = Regex.Match(limits, @"(?:(?<min>\S+) to (?<max>\S+)|at least (?<min>\S+)|at most (?<max>\S+))$");
        if (!match.Success)
        {
            throw new FormatException($"the chart cannot check the limits \"{limits}\"");
        }

        entry["limits"] = limits;
        foreach (var bound in new[] { match.Groups["min"], match.Groups["max"] }.Where(bound => bound.Success))
        {
            entry[bound.Name] = parse(bound.Value);
        }
    }
}
