using System.Text;
using System.Text.RegularExpressions;
using YamlDotNet.RepresentationModel;

namespace EtcdProbeExporter.Rules;

/// <summary>
/// All that the verb <c>rules</c> writes: the rules for a site, and what the binary carries beside them. Made with the defaults, these are
/// the files in the folder <c>rules</c> of the repository.
/// </summary>
internal static class ShippedFiles
{
    /// <summary>What the names of the carried files begin with.</summary>
    private const string Root = "rules/";

    /// <summary>Paths within the folder, with <c>/</c>, and contents.</summary>
    public static IReadOnlyList<(string Path, string Content)> For(RuleValues site) =>
    [
        .. Alerts.Files.Select(file => (file.Name, RulesText.Of(file.Template, site))),
        ("prometheusrule.yaml", RulesText.Manifest(site)),
        .. Carried().Select(name => (name[Root.Length..], Of(name, site))),
    ];

    private static string Of(string name, RuleValues site) =>
        name == Root + "alertmanager.yml" ? Selection.ApplyToRouting(Read(name), site)
        : name.EndsWith(".json", StringComparison.Ordinal) ? WithRunbooks(Read(name), site)
        : Read(name);

    /// <summary>A dashboard whose links to runbooks, and to their folder, lead to where the site has them.</summary>
    private static string WithRunbooks(string dashboard, RuleValues site)
    {
        var (published, own) = (RulesText.PublishedRunbooks, site.Text("runbook_url").Split("{name}"));
        return own[0].Length == 0 ? dashboard
            : Regex.Replace(dashboard, $@"{Regex.Escape(published)}(\w+)\.md", link => string.Join(link.Groups[1].Value, own))
                .Replace($"\"{published.TrimEnd('/')}\"", $"\"{own[0]}\"", StringComparison.Ordinal);
    }

    /// <summary>The runbook of an alert, as Markdown; null: there is none of that name.</summary>
    public static string? Runbook(string alert) => Carried().FirstOrDefault(name => name == $"{Root}runbooks/{alert}.md") is { } name
        ? Read(name) : null;

    /// <summary>A file of <c>Rules/Templates</c>.</summary>
    public static string Template(string name) => Read("templates/" + name);

    /// <summary>The keys and values of such a file.</summary>
    public static IEnumerable<KeyValuePair<string, YamlNode>> Yaml(string name)
    {
        var yaml = new YamlStream();
        yaml.Load(new StringReader(Template(name)));
        return ((YamlMappingNode)yaml.Documents[0].RootNode).Select(pair => KeyValuePair.Create(pair.Key.ToString(), pair.Value));
    }

    private static IEnumerable<string> Carried() => typeof(ShippedFiles).Assembly.GetManifestResourceNames()
        .Where(name => name.StartsWith(Root, StringComparison.Ordinal)).Order(StringComparer.Ordinal);

    /// <summary>Any file that the program carries.</summary>
    public static string Read(string name)
    {
        using var stream = typeof(ShippedFiles).Assembly.GetManifestResourceStream(name)!;
        using var reader = new StreamReader(stream, Encoding.UTF8);
        return reader.ReadToEnd();
    }
}
