using System.Runtime.InteropServices;

namespace EtcdProbeExporter.Commands;

/// <summary>
/// SIGTERM and SIGINT, from the first statement of the program on: until they are handled they kill the process, and whoever stops a
/// service that is just starting is reported to have crashed. What remains is the start of the runtime itself, in which nothing of ours
/// runs yet.
/// </summary>
internal static class StopSignals
{
    // For as long as the process lives: a signal in the last moment must not change the exit code.
    private static readonly List<PosixSignalRegistration> Held = [];
    private static readonly CancellationTokenSource Stop = new();

    /// <summary>The token is cancelled by the first signal.</summary>
    public static CancellationToken Listen()
    {
        Held.Add(PosixSignalRegistration.Create(PosixSignal.SIGTERM, Handle));
        Held.Add(PosixSignalRegistration.Create(PosixSignal.SIGINT, Handle));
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
