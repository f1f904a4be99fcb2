using System.Diagnostics;

namespace EtcdProbeExporter.TestSupport;

/// <summary>Reads the rule files of earlier releases from the repository's history.</summary>
internal static class ReleasedRules
{
    /// <summary>The commits of 1.0.0, 1.1.0, 1.2.0, 1.3.0, 1.4.0, 1.5.0 and 1.6.0.</summary>
    public static readonly string[] Revisions = ["db5184d9", "15a70532", "f4a12430", "21e9f8f0", "52f5758d", "f9b989fa", "af72ea46"];

    /// <summary>Throws if the clone lacks the revision.</summary>
    public static IEnumerable<(string Name, string Content)> Read(string revision) =>
        from path in Directory.GetFiles(RuleFiles.RulesDirectory, "*.rules.yml")
        let name = Path.GetFileName(path)
        select (name, Show($"{revision}:rules/{name}"));

    private static string Show(string file)
    {
        var show = new ProcessStartInfo("git", ["-C", Repository.Root, "show", file]) { RedirectStandardOutput = true };
        using var git = Process.Start(show)!;
        var content = git.StandardOutput.ReadToEnd();
        git.WaitForExit();
        return git.ExitCode == 0 ? content : throw new InvalidOperationException($"git cannot show {file}; a shallow clone lacks it");
    }
}
