using System.Text.RegularExpressions;
using EtcdProbeExporter.Parsing;
using YamlDotNet.RepresentationModel;

namespace EtcdProbeExporter.Alerting;

/// <summary>Parses the <c>${...}</c> placeholders in the texts of one rule. <c>Templates/phrases.yml</c> describes them.</summary>
/// <param name="forKey">The key of the setting for the rule's <c>for</c> duration, or null if the rule has none.</param>
internal sealed partial class RuleTextParser(string ruleName, string? forKey = null)
{
    private static readonly Dictionary<string, YamlNode> Phrases = ShippedFiles.ReadYamlTemplate("phrases.yml").ToDictionary();

    public RuleText ParseExpression(string text) => new([.. Parse(text, isAnnotation: false)]);

    public RuleText ParseAnnotation(string text) => new([.. Parse(text, isAnnotation: true)]);

    // Split returns the text between the placeholders at even indexes, and the placeholders at odd ones.
    private IEnumerable<RuleTextPart> Parse(string text, bool isAnnotation) => PlaceholderRegex().Split(text).SelectMany((piece, index) =>
        index % 2 == 0 ? [new(RuleTextPartKind.Literal, piece)]
        : Resolve(piece, isAnnotation) ?? throw new FormatException($"{ruleName}: unknown or misplaced placeholder {piece}"));

    private IEnumerable<RuleTextPart>? Resolve(string placeholder, bool isAnnotation) => placeholder switch
    {
        ['{', '$', '{', .. var key, '}', '}'] => ResolveMatchers(key, RuleTextPartKind.Selector),
        ['$', '{', .. var key, '}', ','] => ResolveMatchers(key, RuleTextPartKind.LeadingMatchers),
        "${cluster_matchers}" => [new(RuleTextPartKind.ClusterMatchers, "")],
        "${cluster_values}" => [new(RuleTextPartKind.ClusterValues, "")],
        "${name}" => [new(RuleTextPartKind.Literal, ruleName)],
        "${for}" when forKey is not null => [new(RuleTextPartKind.ForInWords, forKey)],
        _ => ResolveName(placeholder[2..^1], isAnnotation),
    };

    private IEnumerable<RuleTextPart>? ResolveName(string name, bool isAnnotation)
    {
        if (Phrases.GetValueOrDefault(name) is YamlScalarNode phrase)
        {
            return Parse(phrase.ToString(), isAnnotation);
        }

        if (name.Split(" in ") is [var product, var list] && Phrases[list] is YamlSequenceNode bounds)
        {
            return ResolveBucketBound(product, bounds);
        }

        if (name.Split('_') is ["range", var range] && PrometheusDuration.Parse(range) is (_, null))
        {
            return [new(isAnnotation ? RuleTextPartKind.RangeInWords : RuleTextPartKind.Range, range)];
        }

        return FindSettingKind(name) switch
        {
            "duration" or "edge" when isAnnotation => [new(RuleTextPartKind.DurationInWords, name)],
            "share" when isAnnotation => [new(RuleTextPartKind.Percentage, name)],
            "duration" or "edge" or "share" or "number" => [new(RuleTextPartKind.Number, name)],
            "names" => [new(RuleTextPartKind.NamePattern, name)],
            _ => ResolveLabels(name),
        };
    }

    private static RuleTextPart[]? ResolveBucketBound(string product, YamlSequenceNode bounds)
    {
        var operands = product.Split(" * ");
        var key = operands[^1];
        var factor = operands.Length == 1 ? "1" : operands[0];
        var arguments = $"{key},{factor},{string.Join(',', bounds)}";
        return FindSettingKind(key) == "duration" ? [new(RuleTextPartKind.BucketBound, arguments)] : null;
    }

    private static RuleTextPart[]? ResolveMatchers(string key, RuleTextPartKind kind) =>
        FindSettingKind(key) == "matchers" ? [new(kind, key)] : null;

    /// <summary>Expands the label sets in a list. A list needs a placeholder only if it contains the cluster labels.</summary>
    private static RuleTextPart[]? ResolveLabels(string list)
    {
        var labels = RuleValues.SplitList(list)
            .SelectMany(name => Phrases.GetValueOrDefault(name) is YamlSequenceNode set ? set.Select(label => label.ToString()) : [name])
            .ToList();
        return labels.Contains(RuleValues.ClusterLabelsKey) ? [new(RuleTextPartKind.Labels, string.Join(',', labels))] : null;
    }

    private static string? FindSettingKind(string key) => RuleSettings.All.FirstOrDefault(setting => setting.Key == key)?.Kind;

    /// <summary>Matches a placeholder. That of a selector includes the braces or the comma, which are omitted if it is empty.</summary>
    [GeneratedRegex(@"(\{\$\{\w+_selector\}\}|\$\{\w+_selector\},|\$\{[^}]*\})")]
    private static partial Regex PlaceholderRegex();
}
