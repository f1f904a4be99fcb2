using System.Net;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Nodes;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>The runbook section at which a link lands, with its subsections, as a running exporter serves it to a browser.</summary>
internal sealed partial class ServedSection
{
    private const string Connect = "connect-with-etcdctl";

    private readonly NodeExporter _exporter;
    private readonly string _html;

    private ServedSection(NodeExporter exporter, Uri url, string html)
    {
        _exporter = exporter;
        _html = html;
        Url = url;
    }

    public Uri Url { get; }

    /// <summary>The text that each "Copy all" button copies.</summary>
    public IReadOnlyList<string> Blocks => [.. BlockRegex().Matches(_html).Select(block => GetCommands(block.Value))];

    public static async Task<ServedSection> OpenAsync(NodeExporter exporter, Uri url)
    {
        var page = await exporter.GetPageAsync(url);
        var heading = Regex.Match(page, $"<h(?<level>\\d) id=\"{url.Fragment.TrimStart('#')}\">");
        heading.Success.Should().BeTrue("{0} should lead to a heading", url);
        var rest = page[(heading.Index + heading.Length)..];
        return new ServedSection(exporter, url, Regex.Split(rest, $"<h[1-{heading.Groups["level"].Value}] ")[0]);
    }

    public string FindBlock(string text) => Blocks.Single(block => block.Contains(text, StringComparison.Ordinal));

    /// <summary>Follows this section's link to the anchor.</summary>
    public Task<ServedSection> FollowAsync(string anchor) =>
        OpenAsync(_exporter, FindLink(anchor) ?? throw new InvalidOperationException($"{Url} has no link to #{anchor}."));

    /// <summary>Opens a shell, connects only if the section says so, and pastes the blocks.</summary>
    public async Task<PasteResult> PasteAsync(SimulatedNode node, params IEnumerable<string> blocks)
    {
        if (FindLink(Connect) is null)
        {
            return await node.PasteAsync(string.Join('\n', blocks));
        }

        var connect = await FollowAsync(Connect);
        return await node.PasteAsync(string.Join('\n', [connect.Blocks[0], .. blocks]));
    }

    private static string GetCommands(string block) =>
        string.Join('\n', CodeRegex().Matches(block).Select(code => WebUtility.HtmlDecode(code.Groups[1].Value)));

    private Uri? FindLink(string anchor) => LinkRegex().Matches(_html)
        .Select(link => new Uri(Url, WebUtility.HtmlDecode(link.Groups[1].Value)))
        .FirstOrDefault(link => link.Authority == Url.Authority && link.Fragment == $"#{anchor}");

    [GeneratedRegex("<div class=\"commands\">.*?</div>", RegexOptions.Singleline)]
    private static partial Regex BlockRegex();

    [GeneratedRegex("<code>([^<]*)</code>")]
    private static partial Regex CodeRegex();

    [GeneratedRegex("<a href=\"([^\"]+)\"")]
    private static partial Regex LinkRegex();
}
