using System.Diagnostics;

namespace EtcdProbeExporter.TestSupport;

/// <summary>A release that <see cref="ListPath"/> names. Its files come from the Git history.</summary>
internal sealed record EarlierRelease(string Version, string Commit)
{
    public const string ListPath = "eng/release/releases.txt";

    /// <summary>The releases, oldest first.</summary>
    public static IReadOnlyList<EarlierRelease> All { get; } =
    [
        .. File.ReadLines(Path.Combine(Repository.Root, ListPath))
            .Where(line => !string.IsNullOrWhiteSpace(line) && !line.StartsWith('#'))
            .Select(Parse),
    ];

    public static EarlierRelease Previous => All[^1];

    public bool IsStable => !Version.StartsWith("0.", StringComparison.Ordinal);

    /// <summary>Returns what to change if this copy of the repository lacks the commit, or null if it has the commit.</summary>
    public string? FindHistoryError()
    {
        if (RunGit("cat-file", "-e", $"{Commit}^{{commit}}").ExitCode == 0)
        {
            return null;
        }

        return $"this copy lacks commit {Commit} of release {Version}; fetch the history, or correct {ListPath} "
            + "(see 'Git history' in docs/testing.md)";
    }

    /// <summary>Reads the files of the full rule set.</summary>
    public IEnumerable<(string Name, string Content)> ReadRules() =>
        from path in Directory.GetFiles(RuleFiles.RulesDirectory, "*.rules.yml")
        let name = Path.GetFileName(path)
        select (name, ReadFile($"rules/{name}"));

    /// <summary>Reads a file by its path from the root of the repository.</summary>
    public string ReadFile(string path) => ReadHistory("show", $"{Commit}:{path}");

    /// <summary>Writes the Helm chart to a <c>.tgz</c> file.</summary>
    public void WriteChart(string archive) =>
        ReadHistory("archive", "--prefix=chart/", "--output", archive, $"{Commit}:deploy/helm/etcd-probe-exporter");

    private static EarlierRelease Parse(string line) =>
        line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries) is [var version, var commit]
            ? new EarlierRelease(version, commit)
            : throw new FormatException($"{ListPath}: expected a version and a commit, but found '{line}'");

    private static (int ExitCode, string Output, string Errors) RunGit(params string[] arguments)
    {
        var startInfo = new ProcessStartInfo("git", ["-C", Repository.Root, .. arguments])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var git = Process.Start(startInfo)!;
        var output = git.StandardOutput.ReadToEnd();
        var errors = git.StandardError.ReadToEnd();
        git.WaitForExit();
        return (git.ExitCode, output, errors);
    }

    private string ReadHistory(params string[] arguments)
    {
        var (exitCode, output, errors) = RunGit(arguments);
        return exitCode == 0 ? output : throw new InvalidOperationException(FindHistoryError() ?? errors);
    }
}
