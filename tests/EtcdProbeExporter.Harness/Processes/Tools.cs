namespace EtcdProbeExporter.Harness.Processes;

/// <summary>Locates the external tools that tests need.</summary>
internal static class Tools
{
    /// <summary>Prometheus 3, which is installed alongside the system's Prometheus.</summary>
    public const string NewerPrometheus = "prometheus-new";

    /// <summary>The promtool of the oldest supported Prometheus, as pinned in eng/tools.txt.</summary>
    public const string OldestPromtool = "promtool-old";

    /// <summary>The promtool of Prometheus 3, as pinned in eng/tools.txt.</summary>
    public const string NewestPromtool = "promtool-new";

    /// <summary>The name of the installed browser. GitHub's runners have Chrome, and Debian has Chromium.</summary>
    public static string Browser => Find("google-chrome") is null ? "chromium" : "google-chrome";

    public static string? Find(string tool) => (Environment.GetEnvironmentVariable("PATH") ?? "")
        .Split(':')
        .Append("/usr/sbin")
        .Select(directory => Path.Combine(directory, tool))
        .FirstOrDefault(File.Exists);

    /// <summary>Returns the path of a Prometheus or VictoriaMetrics binary that eng/install-test-tools.sh unpacks.</summary>
    public static string GetUnpackedPath(string tool) => Path.Combine(Repository.Root, "artifacts", tool switch
    {
        NewerPrometheus or OldestPromtool or NewestPromtool => $"{tool}/usr/bin/{tool.Split('-')[0]}",
        _ => $"victoria-metrics/usr/bin/{tool}",
    });
}
