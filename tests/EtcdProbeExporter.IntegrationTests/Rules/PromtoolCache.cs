using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>
/// The stored output of one promtool test file. The key is a hash of promtool, the test file and its rule files, so the directory never
/// needs to be cleared.
/// </summary>
internal sealed partial class PromtoolCache
{
    private static readonly ConcurrentDictionary<string, string> ToolHashes = new();

    private static readonly string DirectoryPath =
        Environment.GetEnvironmentVariable("PROMTOOL_CACHE") ?? Path.Combine(Repository.Root, "artifacts", "promtool-cache");

    private readonly string _promtool;
    private readonly string _testFile;

    public PromtoolCache(string promtool, string testFile)
    {
        _promtool = promtool;
        _testFile = testFile;
        FilePath = ComputePath();
    }

    public string FilePath { get; }

    public string? Read() => File.Exists(FilePath) ? File.ReadAllText(FilePath) : null;

    /// <summary>Renames the file into place, so that an interrupted or concurrent run never reads a part of it.</summary>
    public void Write(string output)
    {
        if (ComputePath() != FilePath)
        {
            return; // A file was edited while promtool ran, so it is unknown which content the output describes.
        }

        var temporary = Path.Combine(Directory.CreateDirectory(DirectoryPath).FullName, Path.GetRandomFileName());
        File.WriteAllText(temporary, output);
        File.Move(temporary, FilePath, overwrite: true);
    }

    private string ComputePath()
    {
        // Rule files are often in a temporary directory, so their content replaces their paths.
        var test = RuleFilesRegex().Replace(File.ReadAllText(_testFile), line => HashRuleFiles(line.Groups["paths"].Value, _testFile));
        if (test.Contains("rule_files", StringComparison.Ordinal))
        {
            throw new InvalidOperationException($"{_testFile} must list its rule files on one line, as in rule_files: [a.yml, b.yml]");
        }

        var key = SHA256.HashData(Encoding.UTF8.GetBytes(ToolHashes.GetOrAdd(_promtool, HashFile) + test));
        return Path.Combine(DirectoryPath, Convert.ToHexStringLower(key));
    }

    private static string HashRuleFiles(string paths, string testFile) => string.Concat(
        from path in paths.Split(',', StringSplitOptions.TrimEntries)
        select HashFile(Path.Combine(Path.GetDirectoryName(testFile)!, path.Trim('"', '\''))));

    private static string HashFile(string path)
    {
        using var stream = File.OpenRead(path);
        return Convert.ToHexString(SHA256.HashData(stream));
    }

    [GeneratedRegex(@"(?m)^rule_files: \[(?<paths>.+)\]$")]
    private static partial Regex RuleFilesRegex();
}
