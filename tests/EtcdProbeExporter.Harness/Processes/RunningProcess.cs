using System.Diagnostics;
using System.Globalization;
using System.Text;

namespace EtcdProbeExporter.Harness.Processes;

/// <summary>A child process whose output is captured. The process does not outlive the test run.</summary>
internal sealed class RunningProcess : IAsyncDisposable
{
    private readonly Process _process;
    private readonly StringBuilder _output = new();
    private readonly StringBuilder _errors = new();
    private readonly ManualResetEventSlim _stderrReadEnabled = new(initialState: true);
    private TaskCompletionSource _stderrReaderPaused = new();

    private RunningProcess(Process process)
    {
        _process = process;
    }

    public int Id => _process.Id;

    public bool HasExited => _process.HasExited;

    public int ExitCode => _process.ExitCode;

    public string Output => Read(_output);

    public string Errors => Read(_errors);

    public static RunningProcess Start(string file, IEnumerable<string> arguments, IReadOnlyDictionary<string, string>? environment = null)
    {
        var command = ProcessSpawner.WrapCommand(file).Concat(arguments).ToList();
        var info = new ProcessStartInfo(command[0])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            RedirectStandardInput = true,
        };
        foreach (var argument in command.Skip(1))
        {
            info.ArgumentList.Add(argument);
        }

        info.Environment["PATH"] = Tools.SearchPath;
        foreach (var (name, value) in environment ?? new Dictionary<string, string>())
        {
            info.Environment[name] = value;
        }

        var process = new Process { StartInfo = info };
        var running = new RunningProcess(process);
        process.OutputDataReceived += (_, line) => Append(running._output, line.Data);
        process.ErrorDataReceived += (_, line) =>
        {
            if (!running._stderrReadEnabled.IsSet)
            {
                running._stderrReaderPaused.TrySetResult(); // The reader is paused and no longer drains the pipe.
                running._stderrReadEnabled.Wait();
            }

            Append(running._errors, line.Data);
        };
        ProcessSpawner.Start(process);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        AppDomain.CurrentDomain.ProcessExit += (_, _) => running.Kill();
        return running;
    }

    /// <summary>
    /// Runs a tool to completion and returns its stdout. Throws if the tool fails or times out. The default timeout is five minutes,
    /// because promtool needs 20 seconds of CPU time for all rules and competes with other tests.
    /// </summary>
    public static async Task<string> RunAsync(
        string file, IEnumerable<string> arguments, IReadOnlyDictionary<string, string>? environment = null, TimeSpan? timeout = null)
    {
        await using var process = Start(file, arguments, environment);
        await process.WaitForExitAsync(timeout ?? TimeSpan.FromMinutes(5));
        return process.ExitCode == 0
            ? process.Output
            : throw new InvalidOperationException(
                $"{file} {string.Join(' ', arguments)} exited with code {process.ExitCode}: {process.Output}{process.Errors}");
    }

    public Task WaitForExitAsync() => WaitForExitAsync(Condition.Deadline);

    public async Task WaitForExitAsync(TimeSpan timeout)
    {
        using var cancellation = new CancellationTokenSource(timeout);
        await _process.WaitForExitAsync(cancellation.Token);
    }

    public Task WaitForExitAsync(CancellationToken cancellationToken) => _process.WaitForExitAsync(cancellationToken);

    /// <summary>Stops or resumes reading stderr. When reading is stopped, the pipe is full by the time this method returns.</summary>
    public async Task SetStderrReadingAsync(bool enabled)
    {
        if (enabled)
        {
            _stderrReadEnabled.Set();
            return;
        }

        _stderrReaderPaused = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _stderrReadEnabled.Reset();
        var pipe = $"/proc/{Id}/fd/2";
        await RunAsync("bash", ["-c", "echo >$0", pipe]); // The reader pauses when it receives this line.
        await _stderrReaderPaused.Task.WaitAsync(TimeSpan.FromSeconds(20));

        // Fill the pipe. dd fails once the pipe is full.
        await RunAsync(
            "bash", ["-c", "for size in 4096 1; do dd if=/dev/zero of=$0 bs=$size oflag=nonblock status=none; done; true", pipe]);
    }

    /// <summary>Sends a signal by name, as kill(1) does: STOP, CONT, TERM, INT, HUP.</summary>
    public Task SignalAsync(string signal) => SignalAsync(signal, Id.ToString(CultureInfo.InvariantCulture));

    /// <summary>Signals any process. It uses the shell's built-in command, because a minimal Debian has no /bin/kill.</summary>
    public static Task SignalAsync(string signal, string processId) => RunAsync("sh", ["-c", "kill -s $0 $1", signal, processId]);

    public void Kill()
    {
        _stderrReadEnabled.Set();
        try
        {
            _process.Kill();
        }
        catch (InvalidOperationException)
        {
            // The process has already exited.
        }
    }

    public async ValueTask DisposeAsync()
    {
        Kill();
        await WaitForExitAsync();
        _process.Dispose();
    }

    private static void Append(StringBuilder text, string? line)
    {
        if (line is not null)
        {
            lock (text)
            {
                text.AppendLine(line);
            }
        }
    }

    private static string Read(StringBuilder text)
    {
        lock (text)
        {
            return text.ToString();
        }
    }
}
