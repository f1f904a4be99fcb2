using EtcdProbeExporter.Common;
using YamlDotNet.RepresentationModel;

namespace EtcdProbeExporter.Alerting;

/// <summary>Parses a rule template. An invalid template causes an exception.</summary>
internal sealed class RuleFileParser(string fileName, string template)
{
    private readonly YamlNode _root = Load(template);

    /// <summary>The source of the comments, which the YAML model does not keep.</summary>
    private readonly string[] _lines = template.Split('\n');

    public RuleFile Parse()
    {
        var root = ReadMapping(_root, ["groups"]);
        return new RuleFile(fileName, ReadComment(root), [.. ((YamlSequenceNode)root["groups"]).Select(ParseGroup)]);
    }

    private RuleGroup ParseGroup(YamlNode node)
    {
        var group = ReadMapping(node, ["name", "rules"]);
        var rules = ((YamlSequenceNode)group["rules"]).Select(rule => Find(rule, "alert") is null ? ParseRecord(rule) : ParseAlert(rule));
        return new RuleGroup(group["name"].ToString(), ReadComment(group), [.. rules]);
    }

    private Rule ParseRecord(YamlNode node)
    {
        var rule = ReadMapping(node, ["record", "expr"], "labels");
        var name = rule["record"].ToString();
        return new Rule
        {
            Name = name,
            Comment = ReadComment(rule),
            Expression = new RuleTextParser(name).ParseExpression(rule["expr"].ToString()),
            Labels = ReadLabels(rule),
        };
    }

    private Alert ParseAlert(YamlNode node)
    {
        var rule = ReadMapping(node, ["alert", "expr", "labels", "annotations"], "role", "for", "keep_firing_for", "dashboard");
        var labels = ReadMapping(rule["labels"], ["severity"], "etcd_problem", "stalls");
        var annotations = ReadMapping(rule["annotations"], ["summary", "description"]);
        var name = rule["alert"].ToString();
        var role = Find(rule, "role") ?? "";
        var forDuration = Find(rule, "for");
        var forKey = forDuration is null ? null : Alert.GetSettingKey(name, role, "for");
        var parser = new RuleTextParser(name, forKey);
        var description = parser.ParseAnnotation(annotations["description"].ToString());
        var isAboutCluster = description.Render(_ => "").Contains("$labels.etcd_cluster", StringComparison.Ordinal);
        var dashboard = Find(rule, "dashboard") ?? (isAboutCluster ? "cluster" : "overview");
        var dashboardQuery = dashboard == "overview" ? "" : "?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}";
        return new Alert
        {
            Name = name,
            Role = role,
            Comment = ReadComment(rule),
            Expression = parser.ParseExpression(rule["expr"].ToString()),
            DefaultFor = forDuration,
            MinKeepFiringFor = Find(rule, "keep_firing_for"),
            Labels = ReadLabels(rule),
            Severity = EnumLabels.Find<Severity>(labels["severity"].ToString()) ?? throw CreateError(labels, "invalid severity"),
            Summary = annotations["summary"].ToString(),
            Description = description,
            IsAboutCluster = isAboutCluster,
            DashboardPath = $"/d/etcd-probe-{dashboard}{dashboardQuery}",
            DefaultRunbookUrl = parser.ParseAnnotation(isAboutCluster ? "${default_runbook_url}" : "${runbook_url_without_cluster}"),
        };
    }

    private static Dictionary<string, string> ReadLabels(YamlMappingNode rule)
    {
        var labels = rule.Children.TryGetValue("labels", out var node) ? (YamlMappingNode)node : [];
        return labels.Where(label => label.Key.ToString() != "severity")
            .ToDictionary(label => label.Key.ToString(), label => label.Value.ToString());
    }

    /// <summary>Rejects unknown keys, because they would be missing from the generated rules without any notice.</summary>
    private YamlMappingNode ReadMapping(YamlNode node, string[] required, params string[] optional)
    {
        var mapping = (YamlMappingNode)node;
        var keys = mapping.Select(entry => entry.Key.ToString()).ToList();
        if (keys.Except([.. required, .. optional]).FirstOrDefault() is { } unknown)
        {
            throw CreateError(node, $"unknown key {unknown}");
        }

        if (required.Except(keys).FirstOrDefault() is { } missing)
        {
            throw CreateError(node, $"missing key {missing}");
        }

        return mapping;
    }

    /// <summary>Returns the comment lines above a mapping, except those that start with <c>##</c>.</summary>
    private string ReadComment(YamlMappingNode mapping)
    {
        var linesAbove = _lines.Take((int)mapping.Children[0].Key.Start.Line - 1).Select(line => line.TrimStart());
        var comment = linesAbove.Reverse().TakeWhile(line => line.StartsWith('#')).Reverse();
        return string.Concat(comment.Where(line => !line.StartsWith("##", StringComparison.Ordinal)).Select(line => line + "\n"));
    }

    private FormatException CreateError(YamlNode node, string problem) => new($"{fileName}:{node.Start.Line}: {problem}");

    private static YamlNode Load(string text)
    {
        var yaml = new YamlStream();
        yaml.Load(new StringReader(text));
        return yaml.Documents[0].RootNode;
    }

    private static string? Find(YamlNode mapping, string key) =>
        ((YamlMappingNode)mapping).Children.TryGetValue(key, out var value) ? value.ToString() : null;
}
