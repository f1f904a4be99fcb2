using System.Diagnostics;
using System.Globalization;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Kubernetes;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.Harness;

/// <summary>
/// Checks whether this machine has what a test or a fault needs. A requirement is a tool, an etcd release such as "3.4", or a constant of
/// this class.
/// </summary>
internal static class Requirements
{
    /// <summary>The permission to create namespaces and mounts. Root in an ordinary container does not have it.</summary>
    public const string Root = "root";

    /// <summary>The binaries of <see cref="KubernetesTools"/>.</summary>
    public const string Kubernetes = "Kubernetes";

    // These are bit numbers in include/uapi/linux/capability.h.
    private const int CapNetAdmin = 12;
    private const int CapSysPtrace = 19;

    // A security profile can deny mounts to a process that has the capability, so this makes one.
    private static readonly Lazy<bool> IsRoot = new(() =>
        HasCapability(CapNetAdmin) && Succeeds("unshare", "--mount", "--net", "mount", "-t", "tmpfs", "tmpfs", "/tmp"));

    /// <summary>Returns the reason why something with these requirements cannot run, or null if it can.</summary>
    public static string? GetSkipReason(params IEnumerable<string> requirements) => !OperatingSystem.IsLinux() ? "needs Linux"
        : requirements.Select(FindMissing).OfType<string>().Distinct().ToList() is [_, ..] missing ? $"needs {string.Join(", ", missing)}"
        : null;

    /// <summary>Returns whether a command is installed and exits with 0.</summary>
    public static bool Succeeds(params string[] command)
    {
        using var process = Process.Start(new ProcessStartInfo("env", command) { RedirectStandardError = true })!;
        process.WaitForExit();
        return process.ExitCode == 0;
    }

    private static string? FindMissing(string requirement) => requirement switch
    {
        Root => IsRoot.Value ? null : "root with the permission to create namespaces",
        Kubernetes => KubernetesTools.AreInstalled ? null : requirement,
        EtcdRelease.Kine => EtcdRelease.KinePath is null ? requirement : null,
        [>= '0' and <= '9', ..] => EtcdRelease.All.Any(release => release.Name == requirement) ? null : $"etcd {requirement}",
        _ when Tools.Find(requirement) is null && !File.Exists(Tools.GetUnpackedPath(requirement)) => requirement,
        "strace" when !CanTrace() => "the permission to trace other processes",
        _ => null,
    };

    // Yama, which Ubuntu enables, lets a process without the capability trace only its own descendants (ptrace(2)).
    private static bool CanTrace()
    {
        const string PtraceScope = "/proc/sys/kernel/yama/ptrace_scope";
        return HasCapability(CapSysPtrace) || !File.Exists(PtraceScope) || File.ReadAllText(PtraceScope).Trim() == "0";
    }

    private static bool HasCapability(int number)
    {
        var mask = File.ReadLines("/proc/self/status").Single(line => line.StartsWith("CapEff:", StringComparison.Ordinal)).Split('\t')[1];
        return ((ulong.Parse(mask, NumberStyles.HexNumber, CultureInfo.InvariantCulture) >> number) & 1) == 1;
    }
}
