using System.Diagnostics;

namespace EtcdProbeExporter.TestSupport;

/// <summary>The release that <see cref="ReleasePath"/> names. Its files come from the Git history.</summary>
internal static class PreviousRelease
{
    private const string ReleasePath = "eng/release/releases.txt";

    private static readonly (string Version, string Commit) Release = ReadRelease();

    public static string Version => Release.Version;

    private static string Commit => Release.Commit;

    /// <summary>Returns what to change if this copy of the repository lacks the commit, or null if it has the commit.</summary>
    public static string? FindHistoryError()
    {
        if (RunGit("cat-file", "-e", $"{Commit}^{{commit}}").ExitCode == 0)
        {
            return null;
        }

        return $"this copy lacks commit {Commit} of release {Version}; fetch the history, or correct {ReleasePath} "
            + "(see 'Git history' in docs/testing.md)";
    }

    /// <summary>Reads the files of the full rule set.</summary>
    public static IEnumerable<(string Name, string Content)> ReadRules() =>
        from path in Directory.GetFiles(RuleFiles.RulesDirectory, "*.rules.yml")
        let name = Path.GetFileName(path)
        select (name, ReadFile($"rules/{name}"));

    /// <summary>Reads a file by its path from the root of the repository.</summary>
    public static string ReadFile(string path) => ReadHistory("show", $"{Commit}:{path}");

    /// <summary>Writes the Helm chart to a <c>.tgz</c> file.</summary>
    public static void WriteChart(string archive) =>
        ReadHistory("archive", "--prefix=chart/", "--output", archive, $"{Commit}:deploy/helm/etcd-probe-exporter");

    private static (string Version, string Commit) ReadRelease()
    {
        var fields = File.ReadLines(Path.Combine(Repository.Root, ReleasePath))
            .Where(line => !line.StartsWith('#'))
            .SelectMany(line => line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries))
            .ToList();
        return fields is [var version, var commit]
            ? (version, commit)
            : throw new FormatException($"{ReleasePath}: expected one version and its commit");
    }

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

    private static string ReadHistory(params string[] arguments)
    {
        var (exitCode, output, errors) = RunGit(arguments);
        return exitCode == 0 ? output : throw new InvalidOperationException(FindHistoryError() ?? errors);
    }
}
