using System.Text.RegularExpressions;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>Gives each promtool test its own rule file, because promtool evaluates every loaded rule at every step.</summary>
internal static partial class RuleTestSplitter
{
    /// <summary>Writes one test file for each test in a file, and returns their paths.</summary>
    public static List<string> Split(string testFile, string directory)
    {
        var parts = TestStartRegex().Split(File.ReadAllText(testFile));
        var ruleFiles = RuleFilesRegex().Match(parts[0]);
        var rules = string.Concat(ruleFiles.Groups[1].Value.Split(", ")
            .Select(file => ResolveAliases(File.ReadAllText(Path.Combine(Promtool.TestsDirectory, file))).Split("\ngroups:")[1]));
        return [.. parts.Skip(1).Select((test, i) =>
        {
            var path = Path.Combine(directory, $"{i}.test.yml");
            File.WriteAllText(Path.Combine(directory, $"{i}.rules.yml"), "groups:" + SelectRules(rules, Unescape(test)));
            File.WriteAllText(path, parts[0].Replace(ruleFiles.Value, $"rule_files: [{i}.rules.yml]", StringComparison.Ordinal) + test);
            return path;
        })];
    }

    /// <summary>The rule that defines an anchor may be dropped.</summary>
    private static string ResolveAliases(string rules) => AnchorRegex().Matches(rules).Aggregate(rules, (text, anchor) =>
        text.Replace($"*{anchor.Groups["name"]}\n", anchor.Groups["text"].Value, StringComparison.Ordinal));

    /// <summary>
    /// Keeps the rules that the test names, and those that they name in turn. If any of them reads alerts without naming them, keeps all.
    /// </summary>
    private static string SelectRules(string rules, string test)
    {
        var (names, definitions) = (GetWords(test).ToHashSet(), RuleRegex().Matches(rules).ToLookup(rule => rule.Groups["name"].Value));
        for (var count = 0; count < names.Count;)
        {
            count = names.Count;
            names.UnionWith([.. names.SelectMany(name => definitions[name]).SelectMany(rule => GetWords(rule.Value))]);
        }

        var selected = RuleRegex().Replace(rules, rule => names.Contains(rule.Groups["name"].Value) ? rule.Value : "");
        return UnnamedAlertsRegex().IsMatch(test + selected) ? rules : selected;
    }

    /// <summary>An escape that <see cref="PromtoolTestCase.Quote"/> wrote would become part of the name after it.</summary>
    private static string Unescape(string test) => EscapeRegex().Replace(test, escape => Regex.Unescape(escape.Value));

    private static IEnumerable<string> GetWords(string text) => Regex.Matches(text, @"\w+(:\w+)*").Select(word => word.Value);

    [GeneratedRegex(@"\\(u[0-9A-F]{4}|n)")]
    private static partial Regex EscapeRegex();

    [GeneratedRegex(@": &(?<name>\w+) (?<text>>-\n(?: {8}.*\n)+)")]
    private static partial Regex AnchorRegex();

    [GeneratedRegex("(?m)^(?=  - name: )")]
    private static partial Regex TestStartRegex();

    [GeneratedRegex(@"rule_files: \[(.*)\]")]
    private static partial Regex RuleFilesRegex();

    [GeneratedRegex(@"(?m)^  - (?:alert|record): (?<name>\S+)\n(?:    .*\n)+")]
    private static partial Regex RuleRegex();

    [GeneratedRegex("""ALERTS(?!\{[^}]*alertname=~?"[\w|]+")""")]
    private static partial Regex UnnamedAlertsRegex();
}
