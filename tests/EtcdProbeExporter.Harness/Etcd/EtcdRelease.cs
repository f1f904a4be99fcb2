using System.Diagnostics;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.Harness.Etcd;

/// <summary>An etcd release to test against, named by its major and minor version.</summary>
public sealed partial record EtcdRelease(string Name, string Etcd, string Etcdctl)
{
    /// <summary>The name of a release that allows only root to call Status when authentication is enabled.</summary>
    public const string RootOnlyStatus = "3.5-root";

    /// <summary>The tool name that a test specifies to require kine.</summary>
    public const string Kine = "kine";

    /// <summary>The path of the kine binary in ETCD_RELEASES or artifacts, or null if there is none.</summary>
    public static string? KinePath { get; } = GetReleaseDirectories().Append(GetUnpackedDirectory(Kine))
        .Select(f => Path.Combine(f, Kine)).FirstOrDefault(File.Exists);

    /// <summary>
    /// The installed releases: those from eng/tools/install-test-tools.sh, those in ETCD_RELEASES, and the system's. The variable is a
    /// colon-separated list of directories that contain etcd and etcdctl, either directly or in subdirectories.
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
            $"etcd {name} is not installed: run ./eng/tools/install-test-tools.sh, or add its directory to ETCD_RELEASES");

    public override string ToString() => "etcd " + Name;

    private static List<EtcdRelease> Discover()
    {
        static EtcdRelease Create(string name, string directory) =>
            new(name, Path.Combine(directory, "etcd"), Path.Combine(directory, "etcdctl"));
        static bool Exists(EtcdRelease release) => File.Exists(release.Etcd) && File.Exists(release.Etcdctl);

        var artifacts = new DirectoryInfo(Path.Combine(Repository.Root, "artifacts"));
        var unpacked = (artifacts.Exists ? artifacts.GetDirectories("etcd-3.*") : [])
            .Select(d => Create(d.Name["etcd-".Length..], GetUnpackedDirectory(d.Name))).Where(Exists);
        var others = GetReleaseDirectories().Select(directory => Create("", directory))
            .Append(new EtcdRelease("", Tools.Find("etcd") ?? "", Tools.Find("etcdctl") ?? ""))
            .Where(Exists).Select(r => r with { Name = ReadVersion(r.Etcd) });

        // The order determines which releases a fault injection seed selects.
        return [.. unpacked.Concat(others).DistinctBy(r => r.Name).OrderBy(r => r.Name, StringComparer.Ordinal)];
    }

    private static string GetUnpackedDirectory(string tool) => Path.Combine(Repository.Root, "artifacts", tool, "usr/bin");

    private static IEnumerable<string> GetReleaseDirectories() => (Environment.GetEnvironmentVariable("ETCD_RELEASES") ?? "")
        .Split(':', StringSplitOptions.RemoveEmptyEntries)
        .SelectMany(directory => Directory.GetDirectories(directory).Order(StringComparer.Ordinal).Prepend(directory));

    private static string ReadVersion(string etcd)
    {
        var info = new ProcessStartInfo(etcd, "--version") { RedirectStandardOutput = true };
        info.Environment["ETCD_UNSUPPORTED_ARCH"] = "arm64"; // etcd 3.4 does not run on arm64 without it.
        using var process = Process.Start(info)!;
        var output = process.StandardOutput.ReadToEnd();
        return VersionRegex().Match(output) is { Success: true } match
            ? match.Groups[1].Value
            : throw new InvalidOperationException($"{etcd} --version printed no version: {output}");
    }

    [GeneratedRegex(@"etcd Version: (\d+\.\d+)\.")]
    private static partial Regex VersionRegex();
}
