using System.Text.Json;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.Harness.Exporter;

/// <summary>Runs the exporter as a separate process and queries it over HTTP, as users do.</summary>
internal sealed class ExporterProcess : IAsyncDisposable
{
    /// <summary>The probe timeout for tests in which no request should time out. It is the maximum for a 1s interval.</summary>
    public const string LongTimeout = "10s";

    /// <summary>Makes the file in $0 the only source of host names, so that no result depends on the machine's DNS server.</summary>
    private const string UseHostsFile =
        """echo 'hosts: files' >"$0.nss" && mount --bind "$0.nss" /etc/nsswitch.conf && mount --bind "$0" /etc/hosts && exec "$@" """;

    private readonly RunningProcess _process;
    private readonly HttpClient _http;

    private ExporterProcess(RunningProcess process, int port)
    {
        _process = process;
        Port = port;
        _http = PlainHttp.CreateClient(port);
    }

    public int Port { get; }

    public int ProcessId => _process.Id;

    public bool HasExited => _process.HasExited;

    public string Log => _process.Errors;

    /// <summary>Starts the exporter against a cluster with a 1s probe interval and waits until it is ready.</summary>
    public static Task<ExporterProcess> StartAsync(EtcdCluster cluster, string timeout = "3s", params string[] arguments) =>
        StartAsync(["--endpoints", cluster.Endpoints, "--probe.interval", "1s", "--probe.timeout", timeout, .. arguments]);

    /// <param name="arguments">All arguments except the listen address.</param>
    /// <param name="environment">Additional environment variables.</param>
    /// <param name="hostsFile">A file to mount over /etc/hosts, so that a test can change how names resolve. Requires root.</param>
    /// <param name="listenPort">The port to listen on, or null to pick a free port.</param>
    public static async Task<ExporterProcess> StartAsync(
        IReadOnlyList<string> arguments, IReadOnlyDictionary<string, string>? environment = null, string? hostsFile = null,
        int? listenPort = null)
    {
        var port = listenPort ?? Ports.Next();
        var process = StartProcess([.. arguments, "--web.listen-address", $"127.0.0.1:{port}"], environment, hostsFile);
        var exporter = new ExporterProcess(process, port);
        try
        {
            // The first round takes up to one probe interval, and some tests use a minute.
            await Condition.EventuallyAsync(exporter.IsReadyAsync, TimeSpan.FromSeconds(120), "the exporter is ready");
            return exporter;
        }
        catch (TimeoutException e)
        {
            var log = exporter.Log;
            await exporter.DisposeAsync();
            throw new InvalidOperationException($"{e.Message}\n{log}", e);
        }
    }

    /// <summary>Starts the binary without waiting for it. The hosts file, if any, is mounted over /etc/hosts.</summary>
    public static RunningProcess StartProcess(
        IReadOnlyList<string> arguments, IReadOnlyDictionary<string, string>? environment = null, string? hostsFile = null)
    {
        string[] command = hostsFile is null
            ? [.. Command, .. arguments]
            : ["unshare", "-m", "sh", "-c", UseHostsFile, hostsFile, .. Command, .. arguments];
        return RunningProcess.Start(command[0], command[1..], environment);
    }

    /// <summary>Runs the exporter until it exits. Use this for subcommands and invalid configurations.</summary>
    public static async Task<(int ExitCode, string Output, string Errors)> RunAsync(
        IReadOnlyList<string> arguments, IReadOnlyDictionary<string, string>? environment = null, string? hostsFile = null)
    {
        await using var process = StartProcess(arguments, environment, hostsFile);
        await process.WaitForExitAsync();
        return (process.ExitCode, process.Output, process.Errors);
    }

    public async Task<Scrape> ScrapeAsync() => new(ExpositionText.Parse(await _http.GetStringAsync("/metrics")));

    /// <summary>Returns the level, runbook and text of each finding in all clusters.</summary>
    public async Task<IReadOnlyList<string>> GetFindingsAsync()
    {
        using var status = JsonDocument.Parse(await _http.GetStringAsync("/api/v1/status"));
        return [.. status.RootElement.GetProperty("clusters").EnumerateArray().SelectMany(c => c.GetProperty("findings").EnumerateArray())
            .Select(f => $"{f.GetProperty("level")} {f.GetProperty("runbook")}: {f.GetProperty("text")}")];
    }

    public Task<HttpResponseMessage> GetAsync(string path) => _http.GetAsync(path);

    /// <summary>Requests a page as a browser does and returns the body.</summary>
    public async Task<string> GetPageAsync(string path)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.TryAddWithoutValidation("Accept", "text/html");
        using var response = await _http.SendAsync(request);
        return await response.Content.ReadAsStringAsync();
    }

    public Task<HttpResponseMessage> PostAsync(string path) => _http.PostAsync(path, null);

    public Task SignalAsync(string signal) => _process.SignalAsync(signal);

    /// <summary>Sends SIGTERM and returns the exit code.</summary>
    public async Task<int> StopAsync()
    {
        await _process.SignalAsync("TERM");
        return await WaitForExitAsync();
    }

    /// <summary>Waits for an exporter that is already shutting down and returns its exit code.</summary>
    public async Task<int> WaitForExitAsync()
    {
        await _process.WaitForExitAsync();
        return _process.ExitCode;
    }

    /// <summary>Scrapes until the predicate is true. The deadline only ends a failed test, and does not measure the exporter.</summary>
    public Task<Scrape> EventuallyAsync(Func<Scrape, bool> predicate, string description, int seconds = 60) =>
        Condition.EventuallyAsync(ScrapeAsync, predicate, TimeSpan.FromSeconds(seconds), description);

    /// <summary>Waits for text in the log output, which is written and read asynchronously and can lag behind the metrics.</summary>
    public Task WaitForLogAsync(string text) => Condition.EventuallyAsync(
        () => Task.FromResult(Log), log => log.Contains(text, StringComparison.Ordinal), Condition.Deadline, $"the log contains: {text}");

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _process.DisposeAsync();
    }

    /// <summary>
    /// The command that starts the exporter. This is the binary in EXPORTER_PROGRAM if set, or the assembly built alongside the tests.
    /// eng/test.sh sets the variable to the published binary when it runs all tests.
    /// </summary>
    public static IReadOnlyList<string> Command { get; } = Environment.GetEnvironmentVariable("EXPORTER_PROGRAM") is { Length: > 0 } binary
        ? [binary]
        : ["dotnet", Path.Combine(AppContext.BaseDirectory, "etcd-probe-exporter.dll")];

    private async Task<bool> IsReadyAsync()
    {
        if (_process.HasExited)
        {
            throw new InvalidOperationException($"the exporter exited with code {_process.ExitCode}: {_process.Errors}");
        }

        try
        {
            using var response = await _http.GetAsync("/-/ready");
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false; // The exporter is not listening yet.
        }
    }
}
