using System.Collections.Concurrent;
using System.Diagnostics;

namespace EtcdProbeExporter.Harness.Processes;

/// <summary>
/// Starts child processes that are killed when the test process exits, even if it gets SIGKILL after a hang dump and runs no handlers. The
/// kernel sends the parent-death signal when the forking thread exits, not the process (prctl(2), PR_SET_PDEATHSIG). Thread pool threads
/// can exit at any time, so one dedicated thread forks all children.
/// </summary>
internal static class ProcessSpawner
{
    private static readonly BlockingCollection<Action> Requests = StartSpawnThread();

    private static readonly string? Setpriv = Tools.Find("setpriv");

    private static readonly string? Setsid = Tools.Find("setsid");

    private static readonly string? Env = Tools.Find("env");

    /// <summary>
    /// Returns a command line that runs the binary with a parent-death signal and in its own session, so that Ctrl+C or an exiting tracer
    /// does not terminate it. The command also restores default signal handling, because children of a background job or nohup inherit
    /// ignored signals. Each wrapper calls exec, so the process ID is that of the binary.
    /// </summary>
    public static IEnumerable<string> WrapCommand(string file) =>
    [
        .. Setpriv is null ? (string[])[] : [Setpriv, "--pdeathsig", "KILL"],
        .. Setsid is null ? (string[])[] : [Setsid],
        .. Env is null ? (string[])[] : [Env, "--default-signal=HUP,INT,QUIT"],
        file,
    ];

    public static void Start(Process process)
    {
        var done = new TaskCompletionSource();
        Requests.Add(() =>
        {
            try
            {
                process.Start();
                done.SetResult();
            }
            catch (Exception e)
            {
                done.SetException(e);
            }
        });
        done.Task.GetAwaiter().GetResult();
    }

    private static BlockingCollection<Action> StartSpawnThread()
    {
        var requests = new BlockingCollection<Action>();
        var thread = new Thread(() =>
        {
            foreach (var request in requests.GetConsumingEnumerable())
            {
                request();
            }
        })
        { IsBackground = true, Name = "spawner" };
        thread.Start();
        return requests;
    }
}
