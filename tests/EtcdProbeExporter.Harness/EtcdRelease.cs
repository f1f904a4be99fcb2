using System.Diagnostics;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Tests;

namespace EtcdProbeExporter.Harness;

/// <summary>An etcd release to test against, named by its major and minor version.</summary>
public sealed partial record EtcdRelease(string Name, string Etcd, string Etcdctl)
{
    /// <summary>The name of a release that allows only root to call Status when authentication is enabled.</summary>
    public const string StatusForRoot = "3.5-root";

    /// <summary>The tool name that a test specifies to require kine.</summary>
    public const string Kine = "kine";

    /// <summary>The path of the kine binary in an ETCD_RELEASES directory, or null if there is none.</summary>
    public static string? KineProgram { get; } = Folders().Select(f => Path.Combine(f, "kine")).FirstOrDefault(File.Exists);

    /// <summary>The releases that every test can assume are installed.</summary>
    public static IReadOnlyList<string> Needed { get; } = ["3.4", "3.5"];

    /// <summary>
    /// The installed releases: 3.4 from Debian, the 3.5 releases that eng/fetch-newer.sh unpacks, and those in ETCD_RELEASES. That variable
    /// is a colon-separated list of directories that contain etcd and etcdctl, either directly or in subdirectories.
    /// </summary>
    public static IReadOnlyList<EtcdRelease> All { get; } = Discover();

    /// <summary>The release for tests that do not specify one. It is set by ETCD_TEST_RELEASE and defaults to 3.5.</summary>
    public static EtcdRelease UnderTest => Of(NameUnderTest);

    /// <summary>Returns whether the release under test is older than a version such as "3.5". The release need not be installed.</summary>
    public static bool IsBefore(string other) => Version.Parse(NameUnderTest) < Version.Parse(other);

    internal static string NameUnderTest => Environment.GetEnvironmentVariable("ETCD_TEST_RELEASE") is { Length: > 0 } name ? name : "3.5";

    /// <summary>The binary that restores snapshots: etcdutl if the release has it, or etcdctl for 3.4.</summary>
    public string RestoreTool => Path.Combine(Path.GetDirectoryName(Etcdctl)!, "etcdutl") is var tool && File.Exists(tool) ? tool : Etcdctl;

    public static EtcdRelease Of(string name) => All.FirstOrDefault(r => r.Name == name)
        ?? throw new InvalidOperationException(
            $"etcd {name} is not installed: run ./eng/install-test-tools.sh, or add its directory to ETCD_RELEASES");

    public override string ToString() => "etcd " + Name;

    private static List<EtcdRelease> Discover()
    {
        string Unpacked(string release, string program) =>
            Path.Combine(Repository.Root, "artifacts", "etcd-" + release, "usr/bin", program);
        var named = Folders()
            .Select(folder => (Etcd: Path.Combine(folder, "etcd"), Etcdctl: Path.Combine(folder, "etcdctl")))
            .Where(r => File.Exists(r.Etcd) && File.Exists(r.Etcdctl))
            .Select(r => new EtcdRelease(VersionOf(r.Etcd), r.Etcd, r.Etcdctl));
        return [.. new[]
        {
            new EtcdRelease("3.4", Tools.Find("etcd") ?? "", Tools.Find("etcdctl") ?? ""),
            new EtcdRelease("3.5", Unpacked("3.5", "etcd"), Unpacked("3.5", "etcdctl")),
            new EtcdRelease(StatusForRoot, Unpacked(StatusForRoot, "etcd"), Unpacked(StatusForRoot, "etcdctl")),
        }.Where(r => File.Exists(r.Etcd) && File.Exists(r.Etcdctl)).Concat(named).DistinctBy(r => r.Name)];
    }

    private static IEnumerable<string> Folders() => (Environment.GetEnvironmentVariable("ETCD_RELEASES") ?? "")
        .Split(':', StringSplitOptions.RemoveEmptyEntries)
        .SelectMany(folder => Directory.GetDirectories(folder).Order(StringComparer.Ordinal).Prepend(folder));

    private static string VersionOf(string etcd)
    {
        using var process = Process.Start(new ProcessStartInfo(etcd, "--version") { RedirectStandardOutput = true })!;
        var told = process.StandardOutput.ReadToEnd();
        return FirstTwoNumbers().Match(told) is { Success: true } match
            ? match.Groups[1].Value
            : throw new InvalidOperationException($"{etcd} --version printed no version: {told}");
    }

    [GeneratedRegex(@"etcd Version: (\d+\.\d+)\.")]
    private static partial Regex FirstTwoNumbers();
}
