namespace EtcdProbeExporter.Harness.Processes;

/// <summary>Locates the external tools that tests need.</summary>
internal static class Tools
{
    /// <summary>Prometheus 3, which is tested in addition to the oldest supported Prometheus.</summary>
    public const string NewerPrometheus = "prometheus-new";

    /// <summary>The promtool of the oldest supported Prometheus, as pinned in eng/tools/tools.txt.</summary>
    public const string OldestPromtool = "promtool-old";

    /// <summary>The promtool of Prometheus 3, as pinned in eng/tools/tools.txt.</summary>
    public const string NewestPromtool = "promtool-new";

    /// <summary>The name of the installed browser. GitHub's runners have Chrome, and Debian has Chromium.</summary>
    public static string Browser => Find("google-chrome") is null ? "chromium" : "google-chrome";

    /// <summary>The directory in which eng/tools/unpack-packages.sh puts the distribution's tools that are not installed.</summary>
    public static string UnpackedSystem => GetArtifactPath("system");

    /// <summary>The PATH of child processes. Like that of eng/lib.sh, it includes the downloaded tools.</summary>
    public static string SearchPath => string.Join(
        ':',
        GetArtifactPath("prometheus/usr/bin"),
        GetArtifactPath("alertmanager/bin"),
        Environment.GetEnvironmentVariable("PATH"),
        "/usr/sbin",
        Path.Combine(UnpackedSystem, "launchers"));

    public static string? Find(string tool) => SearchPath
        .Split(':')
        .Select(directory => Path.Combine(directory, tool))
        .FirstOrDefault(File.Exists);

    /// <summary>Returns the path of a Prometheus or VictoriaMetrics binary that eng/tools/install-test-tools.sh unpacks.</summary>
    public static string GetUnpackedPath(string tool) => GetArtifactPath(tool switch
    {
        OldestPromtool => "prometheus/usr/bin/promtool",
        NewerPrometheus or NewestPromtool => $"{tool}/usr/bin/{tool.Split('-')[0]}",
        _ => $"victoria-metrics/usr/bin/{tool}",
    });

    private static string GetArtifactPath(string path) => Path.Combine(Repository.Root, "artifacts", path);
}
