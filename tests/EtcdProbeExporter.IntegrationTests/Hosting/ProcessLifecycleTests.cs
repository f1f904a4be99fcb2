using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Hosting;

/// <summary>
/// Starts and stops the exporter under the adverse conditions that shells, containers and service managers create. Exit codes must keep
/// their meaning.
/// </summary>
public sealed class ProcessLifecycleTests
{
    /// <summary>A port that is reserved for these tests and on which nothing listens. Test data refers to it as CLOSED.</summary>
    private static readonly string ClosedAddress = $"127.0.0.1:{Ports.Next()}";

    [ToolTheory]
    [InlineData("--bogus 2>&-", 2, "")]
    [InlineData("--bogus 2>/dev/full", 2, "")]
    [InlineData("--version >&-", 1, "error: cannot write to standard output")]
    [InlineData("--version <&- >&- 2>&-", 1, "")]
    [InlineData("check-config >/dev/full", 1, "error: cannot write to standard output: No space left on device")]
    [InlineData("check-config 2>&-", 0, "")]
    [InlineData(
        "check --endpoints CLOSED --probe.timeout 1s >/dev/full", 1,
        "error: cannot write to standard output: No space left on device")]
    public async Task Closed_or_full_standard_stream_yields_the_documented_exit_code(string line, int code, string error)
    {
        // CoreCLR 11.0.0 does not start without standard input ("Failed to create CoreCLR"). The native binary does.
        var isNative = Environment.GetEnvironmentVariable("EXPORTER_PROGRAM") is { Length: > 0 };
        var arguments = isNative ? line : line.Replace("<&-", "", StringComparison.Ordinal);

        var (exitCode, _, errors) = await RunShellAsync($"{ExporterCommand} {WithClosedAddress(arguments)}");

        exitCode.Should().Be(code, errors);
        errors.Should().StartWith(error).And.NotContain("   at ");
    }

    [ToolFact]
    public async Task Exporter_with_closed_stderr_serves_and_exits_with_0()
    {
        var port = Ports.Next();
        await using var process = RunningProcess.Start(
            "bash", ["-c", $"exec {ExporterCommand} run --web.listen-address 127.0.0.1:{port} --endpoints {ClosedAddress} 2>&-"]);
        await ConnectWhenListeningAsync(port);

        await process.SignalAsync("TERM");
        await process.WaitForExitAsync();
        process.ExitCode.Should().Be(0);
    }

    [ToolTheory]
    [InlineData("--help", 0)]
    [InlineData("check-config", 0)]
    [InlineData("check --endpoints CLOSED --probe.timeout 1s", 1)]
    [InlineData("healthcheck --web.listen-address CLOSED", 1)]
    [InlineData("run --web.listen-address 127.0.0.1:99999", 2)]
    [InlineData("check-config --config.file relative.yml", 2)]
    public async Task Deleted_working_directory_does_not_change_the_exit_code(string line, int code)
    {
        var (exitCode, _, errors) = await RunShellAsync(
            $"cd \"$(mktemp -d)\" && rmdir \"$PWD\" && {ExporterCommand} {WithClosedAddress(line)}");

        exitCode.Should().Be(code, errors);
        errors.Should().NotContain("   at ");
    }

    [ToolFact]
    public async Task Exporter_serves_from_a_deleted_working_directory()
    {
        var port = Ports.Next();
        await using var process = RunningProcess.Start(
            "bash",
            ["-c", $"cd \"$(mktemp -d)\" && rmdir \"$PWD\" && exec {ExporterCommand} run --web.listen-address 127.0.0.1:{port} --endpoints "
            + ClosedAddress]);

        await ConnectWhenListeningAsync(port);
    }

    [ToolTheory]
    [InlineData("run")]
    [InlineData("check")]
    public async Task Low_open_file_limit_is_rejected_with_a_one_line_error(string subcommand)
    {
        var (exitCode, _, errors) = await RunShellAsync($"ulimit -n 96; {ExporterCommand} {subcommand}");

        (exitCode, errors.Trim()).Should().Be(
            (2, "error: the open file limit is 96, but probing 1 endpoint needs about 204; raise LimitNOFILE (systemd) or ulimit -n"));
    }

    [ToolFact]
    public async Task Exporter_starts_with_the_open_file_limit_that_it_recommends()
    {
        var port = Ports.Next();
        await using var process = RunningProcess.Start(
            "bash", ["-c", $"ulimit -n 204; exec {ExporterCommand} run --web.listen-address 127.0.0.1:{port} --endpoints {ClosedAddress}"]);

        await ConnectWhenListeningAsync(port);
    }

    [ToolFact("perl")]
    [Trait("Run", "quick")]
    public async Task Systemd_socket_is_used_if_passed_and_is_an_error_if_missing()
    {
        // Passes a socket as described in sd_listen_fds(3). The script uses Perl because every Debian system has it.
        const string SocketActivationScript = """
            use Socket; use POSIX; $^F = 9; socket(S, PF_INET, SOCK_STREAM, 0); setsockopt(S, SOL_SOCKET, SO_REUSEADDR, 1);
            bind(S, sockaddr_in(shift, INADDR_LOOPBACK)) or die $!;
            listen(S, 16); dup2(fileno(S), 3); $ENV{LISTEN_PID} = $$; $ENV{LISTEN_FDS} = 1; exec @ARGV;
            """;
        var port = Ports.Next();
        string[] flags = ["--web.systemd-socket", "--endpoints", ClosedAddress];
        await using var process =
            RunningProcess.Start("perl", ["-e", SocketActivationScript, $"{port}", .. ExporterProcess.Command, .. flags]);
        await ConnectWhenListeningAsync(port);
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(30) };

        (await http.GetStringAsync(new Uri($"http://127.0.0.1:{port}/-/healthy"))).Should().Contain("running", process.Errors);
        await Condition.EventuallyAsync(
            () => Task.FromResult(process.Errors),
            log => log.Contains("msg=listening logger=Hosting address=\"systemd sockets\"", StringComparison.Ordinal),
            TimeSpan.FromSeconds(60),
            "the log output, which is read asynchronously, reports the systemd sockets");

        var (exitCode, _, errors) = await ExporterProcess.RunAsync(flags);
        exitCode.Should().Be(2);
        errors.Should().Contain("--web.systemd-socket: systemd did not pass a socket");
    }

    [ToolFact]
    public async Task SIGTERM_during_startup_exits_with_0()
    {
        for (var attempt = 0; attempt < 5; attempt++)
        {
            await using var process = Start("127.0.0.1:0");
            await Condition.EventuallyAsync(
                () => Task.FromResult(HasSignalHandlers(process.Id)), TimeSpan.FromSeconds(60), "the signal handlers are installed");

            await process.SignalAsync("TERM");

            await process.WaitForExitAsync();
            process.ExitCode.Should().Be(0, process.Errors);
            process.Errors.Should().NotContain("   at ");
        }
    }

    [ToolFact]
    [Trait("Run", "quick")]
    public async Task Port_in_use_logs_one_error_and_exits_with_1()
    {
        using var other = new TcpListener(IPAddress.Loopback, Ports.Next());
        other.Start();
        await using var process = Start(other.LocalEndpoint.ToString()!);

        await process.WaitForExitAsync();

        process.ExitCode.Should().Be(1);
        var errors = process.Errors.Split('\n').Where(line => line.Contains("level=error", StringComparison.Ordinal))
            .Where(line => !line.Contains("cluster probe failed", StringComparison.Ordinal)); // Probing starts first and finds no etcd.
        errors.Should().ContainSingle().Which.Should().Contain("msg=\"failed to listen\"")
            .And.Contain($"--web.listen-address: {other.LocalEndpoint}");
    }

    [ToolTheory]
    [InlineData("")]
    [InlineData("GET /-/hea")]
    public async Task Open_client_connection_does_not_delay_shutdown(string partialRequest)
    {
        var port = Ports.Next();
        await using var process = Start($"127.0.0.1:{port}");
        using var client = await ConnectWhenListeningAsync(port);
        await client.GetStream().WriteAsync("GET /-/healthy HTTP/1.1\r\nHost: a\r\n\r\n"u8.ToArray());
        (await client.GetStream().ReadAsync(new byte[1000])).Should().BePositive();
        await client.GetStream().WriteAsync(System.Text.Encoding.ASCII.GetBytes(partialRequest));

        await process.SignalAsync("TERM");

        await process.WaitForExitAsync(TimeSpan.FromSeconds(4)); // The exporter waits 1s; the rest is margin. The regression took over 5s.
        process.ExitCode.Should().Be(0);
    }

    [ToolTheory]
    [InlineData("--config.file FIFO")]
    [InlineData("--cacert FIFO --endpoints https://a:1")]
    [InlineData("--config.file /dev/tty")]
    public async Task Pipe_or_device_in_place_of_a_file_is_rejected_without_blocking(string flags)
    {
        var (exitCode, _, errors) = await RunShellAsync(
            "d=$(mktemp -d); trap 'rm -r $d' EXIT; mkfifo $d/p; "
                + $"{ExporterCommand} check-config {flags.Replace("FIFO", "$d/p", StringComparison.Ordinal)}");

        exitCode.Should().Be(2);
        errors.Should().Contain("cannot read the file: not a regular file");
    }

    private static string ExporterCommand => string.Join(' ', ExporterProcess.Command);

    private static string WithClosedAddress(string line) => line.Replace("CLOSED", ClosedAddress, StringComparison.Ordinal);

    private static RunningProcess Start(string address) => RunningProcess.Start(
        ExporterProcess.Command[0],
        [.. ExporterProcess.Command.Skip(1), "run", "--web.listen-address", address, "--endpoints", ClosedAddress]);

    private static async Task<(int ExitCode, string Output, string Errors)> RunShellAsync(string line)
    {
        await using var process = RunningProcess.Start("bash", ["-c", line]);
        await process.WaitForExitAsync();
        return (process.ExitCode, process.Output, process.Errors);
    }

    private static async Task<TcpClient> ConnectWhenListeningAsync(int port)
    {
        TcpClient? connected = null;
        await Condition.EventuallyAsync(
            async () =>
            {
                var client = new TcpClient();
                try
                {
                    await client.ConnectAsync("127.0.0.1", port);
                    connected = client;
                    return true;
                }
                catch (SocketException)
                {
                    client.Dispose();
                    return false;
                }
            },
            TimeSpan.FromSeconds(60),
            "the exporter accepts connections");
        return connected!;
    }

    // The exporter registers its signal handlers first, long before the host starts. .NET starts this thread when the first handler is
    // registered, and installs that handler afterward. SigCgt is the mask of the signals that have one (proc_pid_status(5)).
    // CoreCLR has its own SIGTERM handler, so the mask is conclusive only for the native binary.
    private static bool HasSignalHandlers(int process)
    {
        const ulong SigTermMask = 1 << 14;
        try
        {
            var threads = Directory.GetDirectories($"/proc/{process}/task").Select(task => File.ReadAllText(Path.Combine(task, "comm")));
            var hasThread = threads.Contains(".NET SigHandler\n");
            var line = File.ReadLines($"/proc/{process}/status").Single(field => field.StartsWith("SigCgt:", StringComparison.Ordinal));
            var handled = Convert.ToUInt64(line.Split('\t')[1], 16);
            return hasThread && (handled & SigTermMask) != 0;
        }
        catch (IOException)
        {
            return false; // A thread exited after the directory was listed. The caller polls again.
        }
    }
}
