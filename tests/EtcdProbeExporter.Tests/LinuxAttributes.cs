using System.Net;
using System.Net.NetworkInformation;

namespace EtcdProbeExporter.Tests;

/// <summary>A fact that uses a feature of Linux, such as /proc or the loopback addresses after 127.0.0.1.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class LinuxFactAttribute : FactAttribute
{
    /// <param name="needsIPv6">Whether the test also uses ::1, which many containers lack.</param>
    public LinuxFactAttribute(bool needsIPv6 = false) => Skip = !OperatingSystem.IsLinux() ? "needs Linux"
        : needsIPv6 && !IPGlobalProperties.GetIPGlobalProperties().GetUnicastAddresses().Any(a => a.Address.Equals(IPAddress.IPv6Loopback))
            ? "needs IPv6"
        : null;
}

/// <summary>The theory that corresponds to <see cref="LinuxFactAttribute"/>.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class LinuxTheoryAttribute : TheoryAttribute
{
    public LinuxTheoryAttribute() => Skip = new LinuxFactAttribute().Skip;
}
