using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>
/// Starts and stops the exporter under the adverse conditions that shells, containers and service managers create. Exit codes must keep
/// their meaning.
/// </summary>
[Trait("NeedsEtcd", "no")]
public sealed class LifeOfTheProcessTests
{
    /// <summary>A port that is reserved for these tests and on which nothing listens. Test data refers to it as CLOSED.</summary>
    private static readonly string ClosedAddress = $"127.0.0.1:{Ports.Next()}";

    [Theory]
    [InlineData("--bogus 2>&-", 2, "")]
    [InlineData("--bogus 2>/dev/full", 2, "")]
    [InlineData("--version >&-", 1, "error: cannot write to standard output")]
    [InlineData("--version <&- >&- 2>&-", 1, "")]
    [InlineData("check-config >/dev/full", 1, "error: cannot write to standard output: No space left on device")]
    [InlineData("check-config 2>&-", 0, "")]
    [InlineData(
        "check --endpoints CLOSED --probe.timeout 1s >/dev/full", 1,
        "error: cannot write to standard output: No space left on device")]
    public async Task A_standard_stream_that_is_closed_or_full_changes_no_exit_code(string line, int code, string error)
    {
        var (exitCode, _, errors) = await ShellAsync($"{Exporter} {WithClosedAddress(line)}");

        exitCode.Should().Be(code, errors);
        errors.Should().StartWith(error).And.NotContain("   at ");
    }

    [Fact]
    public async Task Without_standard_error_it_serves_and_stops_and_writes_into_nobodys_socket()
    {
        var port = Ports.Next();
        await using var process = RunningProcess.Start(
            "bash", ["-c", $"exec {Exporter} run --web.listen-address 127.0.0.1:{port} --endpoints {ClosedAddress} 2>&-"]);
        await ListeningAsync(port);

        await process.SignalAsync("TERM");
        await process.WaitAsync(TimeSpan.FromSeconds(15));
        process.ExitCode.Should().Be(0);
    }

    [Theory]
    [InlineData("--help", 0)]
    [InlineData("check-config", 0)]
    [InlineData("check --endpoints CLOSED --probe.timeout 1s", 1)]
    [InlineData("healthcheck --web.listen-address CLOSED", 1)]
    [InlineData("run --web.listen-address 127.0.0.1:99999", 2)]
    [InlineData("check-config --config.file relative.yml", 2)]
    public async Task A_working_directory_that_is_gone_is_no_matter(string line, int code)
    {
        var (exitCode, _, errors) = await ShellAsync(
            $"cd \"$(mktemp -d)\" && rmdir \"$PWD\" && {Exporter} {WithClosedAddress(line)}");

        exitCode.Should().Be(code, errors);
        errors.Should().NotContain("   at ");
    }

    [Fact]
    public async Task It_serves_from_a_working_directory_that_is_hidden_or_gone()
    {
        var port = Ports.Next();
        await using var process = RunningProcess.Start(
            "bash",
            ["-c", $"cd \"$(mktemp -d)\" && rmdir \"$PWD\" && exec {Exporter} run --web.listen-address 127.0.0.1:{port} --endpoints "
            + ClosedAddress]);

        await ListeningAsync(port);
    }

    [Theory]
    [InlineData("run")]
    [InlineData("check")]
    public async Task Too_few_open_files_are_told_in_a_sentence(string verb)
    {
        var (exitCode, _, errors) = await ShellAsync($"ulimit -n 64; {Exporter} {verb}");

        (exitCode, errors.Trim()).Should().Be(
            (2, "error: the open file limit is 64, but probing 1 endpoint needs about 204; raise LimitNOFILE (systemd) or ulimit -n"));
    }

    [Fact]
    public async Task As_many_open_files_as_it_asks_for_are_enough()
    {
        var port = Ports.Next();
        await using var process = RunningProcess.Start(
            "bash", ["-c", $"ulimit -n 204; exec {Exporter} run --web.listen-address 127.0.0.1:{port} --endpoints {ClosedAddress}"]);

        await ListeningAsync(port);
    }

    [Fact]
    [Trait("Run", "quick")]
    public async Task It_serves_on_the_sockets_that_systemd_opens()
    {
        // Passes a socket as described in sd_listen_fds(3). The script uses Perl because every Debian system has it.
        const string Open = """
            use Socket; use POSIX; $^F = 9; socket(S, PF_INET, SOCK_STREAM, 0); bind(S, sockaddr_in(shift, INADDR_LOOPBACK)) or die $!;
            listen(S, 16); dup2(fileno(S), 3); $ENV{LISTEN_PID} = $$; $ENV{LISTEN_FDS} = 1; exec @ARGV;
            """;
        var port = Ports.Next();
        string[] flags = ["--web.systemd-socket", "--endpoints", ClosedAddress];
        await using var process = RunningProcess.Start("perl", ["-e", Open, $"{port}", .. ExporterProcess.Command, .. flags]);
        await ListeningAsync(port);
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(30) };

        (await http.GetStringAsync(new Uri($"http://127.0.0.1:{port}/-/healthy"))).Should().Contain("running", process.Errors);
        await Condition.EventuallyAsync(
            () => Task.FromResult(process.Errors),
            log => log.Contains("msg=listening logger=Hosting address=\"systemd sockets\"", StringComparison.Ordinal),
            TimeSpan.FromSeconds(20),
            "the log output, which is read asynchronously, reports the systemd sockets");

        var (exitCode, _, errors) = await ExporterProcess.RunAsync(flags);
        exitCode.Should().Be(2);
        errors.Should().Contain("--web.systemd-socket: systemd did not pass a socket");
    }

    [Fact]
    public async Task Stopped_while_it_starts_it_ends_well()
    {
        for (var attempt = 0; attempt < 5; attempt++)
        {
            await using var process = Start("127.0.0.1:0");
            await Condition.EventuallyAsync(
                () => Task.FromResult(HandlesSignals(process.Id)), TimeSpan.FromSeconds(20), "the signal handlers are installed");

            await process.SignalAsync("TERM");

            await process.WaitAsync(TimeSpan.FromSeconds(15));
            process.ExitCode.Should().Be(0, process.Errors);
            process.Errors.Should().NotContain("   at ");
        }
    }

    [Fact]
    [Trait("Run", "quick")]
    public async Task A_port_that_is_taken_is_told_in_one_line()
    {
        using var other = new TcpListener(IPAddress.Loopback, Ports.Next());
        other.Start();
        await using var process = Start(other.LocalEndpoint.ToString()!);

        await process.WaitAsync(TimeSpan.FromSeconds(15));

        process.ExitCode.Should().Be(1);
        var errors = process.Errors.Split('\n').Where(line => line.Contains("level=error", StringComparison.Ordinal))
            .Where(line => !line.Contains("cluster probe failed", StringComparison.Ordinal)); // Probing starts first and finds no etcd.
        errors.Should().ContainSingle().Which.Should().Contain("msg=\"failed to listen\"")
            .And.Contain($"--web.listen-address: {other.LocalEndpoint}");
    }

    /// <summary>The address may be one that keepalived has not assigned yet. Exit code 1 makes a service manager retry.</summary>
    [Theory]
    [InlineData("192.0.2.1:10379")] // Documentation addresses (RFC 5737 and RFC 3849), which no host has.
    [InlineData("[2001:db8::1]:10379")]
    public async Task An_address_that_is_not_there_yet_is_told_in_one_line(string address)
    {
        await using var process = Start(address);

        await process.WaitAsync(TimeSpan.FromSeconds(15));

        process.ExitCode.Should().Be(1);
        process.Errors.Should().NotContain("   at ").And.Contain("msg=\"failed to listen\"")
            .And.Contain($"--web.listen-address: {address}: address is not assigned to any interface on this host");
    }

    [Theory]
    [InlineData("")]
    [InlineData("GET /-/hea")]
    public async Task A_client_that_stays_does_not_hold_up_the_end(string sent)
    {
        var port = Ports.Next();
        await using var process = Start($"127.0.0.1:{port}");
        using var client = await ListeningAsync(port);
        await client.GetStream().WriteAsync("GET /-/healthy HTTP/1.1\r\nHost: a\r\n\r\n"u8.ToArray());
        (await client.GetStream().ReadAsync(new byte[1000])).Should().BePositive();
        await client.GetStream().WriteAsync(System.Text.Encoding.ASCII.GetBytes(sent));

        await process.SignalAsync("TERM");

        await process.WaitAsync(TimeSpan.FromSeconds(4)); // The exporter waits 1s; the rest is margin. The regression took over 5s.
        process.ExitCode.Should().Be(0);
    }

    [Theory]
    [InlineData("--config.file FIFO")]
    [InlineData("--cacert FIFO --endpoints https://a:1")]
    [InlineData("--config.file /dev/tty")]
    public async Task A_pipe_in_place_of_a_file_is_refused_and_not_waited_for(string flags)
    {
        var (exitCode, _, errors) = await ShellAsync(
            $"d=$(mktemp -d); mkfifo $d/p; {Exporter} check-config {flags.Replace("FIFO", "$d/p", StringComparison.Ordinal)}");

        exitCode.Should().Be(2);
        errors.Should().Contain("cannot read the file: not a regular file");
    }

    private static string Exporter => string.Join(' ', ExporterProcess.Command);

    private static string WithClosedAddress(string line) => line.Replace("CLOSED", ClosedAddress, StringComparison.Ordinal);

    private static RunningProcess Start(string address) => RunningProcess.Start(
        ExporterProcess.Command[0],
        [.. ExporterProcess.Command.Skip(1), "run", "--web.listen-address", address, "--endpoints", ClosedAddress]);

    private static async Task<(int ExitCode, string Output, string Errors)> ShellAsync(string line)
    {
        await using var process = RunningProcess.Start("bash", ["-c", line]);
        await process.WaitAsync(TimeSpan.FromSeconds(20));
        return (process.ExitCode, process.Output, process.Errors);
    }

    private static async Task<TcpClient> ListeningAsync(int port)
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
            TimeSpan.FromSeconds(20),
            "the exporter accepts connections");
        return connected!;
    }

    // The exporter registers its signal handlers first, long before the host starts. .NET starts this thread when the first handler is
    // registered.
    private static bool HandlesSignals(int process) =>
        Directory.EnumerateDirectories($"/proc/{process}/task").Any(t => File.ReadAllText(Path.Combine(t, "comm")) == ".NET SigHandler\n");
}
