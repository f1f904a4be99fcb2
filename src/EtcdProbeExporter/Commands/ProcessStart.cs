using System.Globalization;
using System.Runtime.InteropServices;

namespace EtcdProbeExporter.Commands;

/// <summary>What is done before anything else: signals are handled, and the runtime is told what nobody else has told it.</summary>
internal static class ProcessStart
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

    // For as long as the process lives: a signal in the last moment must not change the exit code.
    private static readonly List<PosixSignalRegistration> Held = [];
    private static readonly CancellationTokenSource Stop = new();

    /// <summary>
    /// The token is cancelled by the first SIGTERM or SIGINT. Until they are handled they kill the process, and whoever stops a service
    /// that is just starting is told that it crashed. What remains is the start of the runtime itself, in which nothing of ours runs yet.
    /// </summary>
    public static CancellationToken Prepare()
    {
        Environment.SetEnvironmentVariable(Buffers, Environment.GetEnvironmentVariable(Buffers) ?? "1024");
        Environment.SetEnvironmentVariable(Home, Environment.GetEnvironmentVariable(Home) is { Length: > 0 } home ? home : "/");
        Held.Add(PosixSignalRegistration.Create(PosixSignal.SIGTERM, Handle));
        Held.Add(PosixSignalRegistration.Create(PosixSignal.SIGINT, Handle));

        // The project has no other culture, but DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=false beats that where it runs as a .NET tool.
        CultureInfo.DefaultThreadCurrentCulture = CultureInfo.InvariantCulture;
        return Stop.Token;
    }

    // A second SIGINT is from a user who does not want to wait: it does what it does by default. A second SIGTERM is from a supervisor
    // that signals the process and its group, and means what the first one means.
    private static void Handle(PosixSignalContext signal)
    {
        signal.Cancel = signal.Signal == PosixSignal.SIGTERM || !Stop.IsCancellationRequested;
        Stop.Cancel();
    }
}
