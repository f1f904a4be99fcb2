using System.Globalization;

namespace EtcdProbeExporter.Commands;

/// <summary>What the runtime reads from its environment, where nobody has said otherwise. To be set before anything else.</summary>
internal static class RuntimeVariables
{
    /// <summary>
    /// .NET keeps 32 unused buffers of each size for each processor, and gives those that come back beyond that to the garbage collector.
    /// With a thousand endpoints, hundreds of calls are sent at once after each of its pauses. They need more buffers than were kept, and
    /// the new ones are work for the next pause. Read when the first buffer is rented (dotnet/runtime System.Private.CoreLib
    /// SharedArrayPool.cs).
    /// </summary>
    private const string Buffers = "DOTNET_SYSTEM_BUFFERS_SHAREDARRAYPOOL_MAXARRAYSPERPARTITION";

    /// <summary>
    /// .NET looks for certificate stores below the home directory whenever it builds a chain, and throws where it knows none: HOME is not
    /// set and the user has no entry in /etc/passwd (an image run under another user id, systemd's DynamicUser). There is nothing of ours
    /// to be found.
    /// </summary>
    private const string Home = "HOME";

    public static void Set()
    {
        // The project has no other culture, but DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=false beats that where it runs as a .NET tool.
        CultureInfo.DefaultThreadCurrentCulture = CultureInfo.InvariantCulture;
        if (Environment.GetEnvironmentVariable(Buffers) is null)
        {
            Environment.SetEnvironmentVariable(Buffers, "1024");
        }

        if (string.IsNullOrEmpty(Environment.GetEnvironmentVariable(Home)))
        {
            Environment.SetEnvironmentVariable(Home, "/");
        }
    }
}
