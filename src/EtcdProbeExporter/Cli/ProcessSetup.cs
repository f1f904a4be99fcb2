using System.Globalization;
using System.Runtime.InteropServices;

namespace EtcdProbeExporter.Cli;

/// <summary>Performs the first steps of startup: it registers signal handlers and sets defaults for the .NET runtime.</summary>
internal static class ProcessSetup
{
    /// <summary>
    /// Sets the capacity of the shared array pool. By default, .NET keeps 32 unused buffers per size and CPU, and leaves the rest to the
    /// GC. With 1,000 endpoints, hundreds of requests are sent at once after each GC pause. They need more buffers than the pool kept, and
    /// the new buffers add work to the next pause. The runtime reads this variable when the first buffer is rented (SharedArrayPool.cs in
    /// dotnet/runtime, System.Private.CoreLib).
    /// </summary>
    private const string ArrayPoolSizeVariable = "DOTNET_SYSTEM_BUFFERS_SHAREDARRAYPOOL_MAXARRAYSPERPARTITION";

    /// <summary>
    /// .NET looks for certificate stores in the home directory whenever it builds a chain, and throws if it cannot determine that
    /// directory. This happens if HOME is unset and the user is not in /etc/passwd, such as in a container with an arbitrary UID or with
    /// systemd's DynamicUser. The exporter stores nothing there, so any directory works.
    /// </summary>
    private const string HomeVariable = "HOME";

    // The registrations are never disposed, so that a signal during shutdown cannot change the exit code.
    private static readonly List<PosixSignalRegistration> SignalRegistrations = [];
    private static readonly CancellationTokenSource Shutdown = new();

    /// <summary>
    /// Sets up the process and returns a token that is canceled by the first SIGTERM or SIGINT. Call this as early as possible. Until the
    /// handlers are registered, these signals kill the process, so a service that is stopped during startup appears to have crashed. That
    /// window cannot be closed while the runtime itself is starting.
    /// </summary>
    public static CancellationToken Initialize()
    {
        Environment.SetEnvironmentVariable(ArrayPoolSizeVariable, Environment.GetEnvironmentVariable(ArrayPoolSizeVariable) ?? "1024");
        var home = Environment.GetEnvironmentVariable(HomeVariable);
        Environment.SetEnvironmentVariable(HomeVariable, string.IsNullOrEmpty(home) ? "/" : home);
        SignalRegistrations.Add(PosixSignalRegistration.Create(PosixSignal.SIGTERM, OnSignal));
        SignalRegistrations.Add(PosixSignalRegistration.Create(PosixSignal.SIGINT, OnSignal));

        // The project enables invariant globalization, but DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=false overrides that for the .NET tool.
        CultureInfo.DefaultThreadCurrentCulture = CultureInfo.InvariantCulture;
        return Shutdown.Token;
    }

    /// <summary>
    /// Returns the garbage of startup to the operating system. Much of what startup allocates survives, so the GC has raised its gen0
    /// budget as it would for a large fleet. The second collection finds no survivors and lowers the budget again.
    /// </summary>
    public static void ReleaseStartupMemory()
    {
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        GC.Collect(0);
    }

    // A second SIGINT comes from a user who does not want to wait, so it terminates the process. A second SIGTERM comes from a supervisor
    // that signals both the process and its group, so the graceful shutdown continues.
    private static void OnSignal(PosixSignalContext signal)
    {
        signal.Cancel = signal.Signal == PosixSignal.SIGTERM || !Shutdown.IsCancellationRequested;
        Shutdown.Cancel();
    }
}
