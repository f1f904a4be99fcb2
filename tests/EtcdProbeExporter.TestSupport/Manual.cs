using System.Text.RegularExpressions;

namespace EtcdProbeExporter.TestSupport;

/// <summary>Reads the examples in the documentation, so that tests run them as written.</summary>
internal static class Manual
{
    /// <summary>Returns the only code block of a page that contains the text. The page's path is relative to the repository.</summary>
    public static string ReadBlock(string page, string text) =>
        Regex.Matches(File.ReadAllText(Path.Combine(Repository.Root, page)), @"(?ms)^```\w*\n(.*?)\n```")
            .Select(match => match.Groups[1].Value)
            .Single(block => block.Contains(text, StringComparison.Ordinal));
}
