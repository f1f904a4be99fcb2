using System.Diagnostics;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Tests;

namespace EtcdProbeExporter.Harness;

/// <summary>An etcd release to test against, named by its major and minor version.</summary>
public sealed partial record EtcdRelease(string Name, string Etcd, string Etcdctl)
{
    /// <summary>The name of a release that allows only root to call Status when authentication is enabled.</summary>
    public const string RootOnlyStatus = "3.5-root";

    /// <summary>The tool name that a test specifies to require kine.</summary>
    public const string Kine = "kine";

    /// <summary>The path of the kine binary in an ETCD_RELEASES directory, or null if there is none.</summary>
    public static string? KinePath { get; } = GetReleaseDirectories().Select(f => Path.Combine(f, "kine")).FirstOrDefault(File.Exists);

    /// <summary>The releases that every test can assume are installed.</summary>
    public static IReadOnlyList<string> Required { get; } = ["3.4", "3.5"];

    /// <summary>
    /// The installed releases: 3.4 from Debian, the 3.5 releases that eng/fetch-newer.sh unpacks, and those in ETCD_RELEASES. That variable
    /// is a colon-separated list of directories that contain etcd and etcdctl, either directly or in subdirectories.
    /// </summary>
    public static IReadOnlyList<EtcdRelease> All { get; } = Discover();

    /// <summary>The release for tests that do not specify one. It is set by ETCD_TEST_RELEASE and defaults to 3.5.</summary>
    public static EtcdRelease UnderTest => Get(NameUnderTest);

    /// <summary>Returns whether the release under test is older than a version such as "3.5". The release need not be installed.</summary>
    public static bool IsOlderThan(string version) => Version.Parse(NameUnderTest) < Version.Parse(version);

    internal static string NameUnderTest => Environment.GetEnvironmentVariable("ETCD_TEST_RELEASE") is { Length: > 0 } name ? name : "3.5";

    /// <summary>The binary that restores snapshots: etcdutl if the release has it, or etcdctl for 3.4.</summary>
    public string RestoreTool => Path.Combine(Path.GetDirectoryName(Etcdctl)!, "etcdutl") is var tool && File.Exists(tool) ? tool : Etcdctl;

    public static EtcdRelease Get(string name) => All.FirstOrDefault(r => r.Name == name)
        ?? throw new InvalidOperationException(
            $"etcd {name} is not installed: run ./eng/install-test-tools.sh, or add its directory to ETCD_RELEASES");

    public override string ToString() => "etcd " + Name;

    private static List<EtcdRelease> Discover()
    {
        string GetUnpackedPath(string release, string binary) =>
            Path.Combine(Repository.Root, "artifacts", "etcd-" + release, "usr/bin", binary);
        var additional = GetReleaseDirectories()
            .Select(directory => (Etcd: Path.Combine(directory, "etcd"), Etcdctl: Path.Combine(directory, "etcdctl")))
            .Where(r => File.Exists(r.Etcd) && File.Exists(r.Etcdctl))
            .Select(r => new EtcdRelease(ReadVersion(r.Etcd), r.Etcd, r.Etcdctl));
        return [.. new[]
        {
            new EtcdRelease("3.4", Tools.Find("etcd") ?? "", Tools.Find("etcdctl") ?? ""),
            new EtcdRelease("3.5", GetUnpackedPath("3.5", "etcd"), GetUnpackedPath("3.5", "etcdctl")),
            new EtcdRelease(RootOnlyStatus, GetUnpackedPath(RootOnlyStatus, "etcd"), GetUnpackedPath(RootOnlyStatus, "etcdctl")),
        }.Where(r => File.Exists(r.Etcd) && File.Exists(r.Etcdctl)).Concat(additional).DistinctBy(r => r.Name)];
    }

    private static IEnumerable<string> GetReleaseDirectories() => (Environment.GetEnvironmentVariable("ETCD_RELEASES") ?? "")
        .Split(':', StringSplitOptions.RemoveEmptyEntries)
        .SelectMany(directory => Directory.GetDirectories(directory).Order(StringComparer.Ordinal).Prepend(directory));

    private static string ReadVersion(string etcd)
    {
        using var process = Process.Start(new ProcessStartInfo(etcd, "--version") { RedirectStandardOutput = true })!;
        var output = process.StandardOutput.ReadToEnd();
        return VersionRegex().Match(output) is { Success: true } match
            ? match.Groups[1].Value
            : throw new InvalidOperationException($"{etcd} --version printed no version: {output}");
    }

    [GeneratedRegex(@"etcd Version: (\d+\.\d+)\.")]
    private static partial Regex VersionRegex();
}
