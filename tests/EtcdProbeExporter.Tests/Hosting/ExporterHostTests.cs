using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Cli;
using EtcdProbeExporter.Cli.Check;
using EtcdProbeExporter.Hosting;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Metrics;

namespace EtcdProbeExporter.Tests.Hosting;

/// <summary>Runs the whole exporter in this process against fake members.</summary>
public sealed class ExporterHostTests : IAsyncLifetime, IDisposable
{
    private const string Writable = "etcd_probe_cluster_writable";

    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(30);

    private readonly CancellationTokenSource _stopping = new();
    private readonly HttpClient _client = new() { Timeout = Deadline };
    private FakeEtcdMember _seed = null!;
    private FakeEtcdMember _peer = null!;
    private Task<int> _running = Task.FromResult(0);
    private volatile string _configuration = "";

    public async Task InitializeAsync()
    {
        _seed = await FakeEtcdMember.StartAsync(1);
        _peer = await FakeEtcdMember.StartAsync(2);
        _peer.Leader = 1;
        _seed.MemberList = _peer.MemberList = [_seed, _peer];
        Configure(_seed, lease: true);
    }

    [Fact]
    public async Task Blocked_log_output_stops_neither_evaluation_nor_shutdown()
    {
        using var output = new BlockedWriter();
        Start(output);
        await ScrapeUntilAsync(scrape => scrape.Value(Writable) == 1);

        _seed.PutError = _peer.PutError = "etcdserver: request timed out";

        var failing = await ScrapeUntilAsync(scrape => scrape.Value(Writable) == 0);
        failing.Value("etcd_probe_exporter_log_lines_dropped_total").Should().Be(0);
        await _stopping.CancelAsync();
        (await _running.WaitAsync(Deadline)).Should().Be(ExitCode.Success);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task Reloading_a_changed_cluster_leaves_no_gap_in_its_series(int reloads)
    {
        Start(TextWriter.Null);

        // The leader is unknown until the discovered member has reported its status.
        await ScrapeUntilAsync(
            scrape => scrape.Value(Writable) == 1 && IsDiscovered(scrape, _peer) && scrape.Samples("etcd_probe_member_info").Count() == 2);

        for (var i = 0; i < reloads; i++)
        {
            Configure(_seed, lease: false, timeoutSeconds: 3 + i);
            await ReloadAsync();
        }

        await ScrapeUntilAsync(scrape =>
        {
            scrape.Value(Writable).Should().NotBeNull();
            scrape.Value("etcd_probe_cluster_has_leader").Should().NotBeNull();
            scrape.Value("etcd_probe_cluster_incident_open").Should().NotBeNull();
            return !ProbesLeases(scrape);
        });
        (await _client.GetStringAsync("/-/ready")).Should().StartWith("ready");
    }

    [Fact]
    public async Task Reload_keeps_discovered_members_while_the_seed_is_down()
    {
        var seed = await FakeEtcdMember.StartAsync(3);
        await using (seed)
        {
            seed.MemberList = _peer.MemberList = [seed, _peer];
            Configure(seed, lease: true);
            Start(TextWriter.Null);
            await ScrapeUntilAsync(scrape => IsDiscovered(scrape, _peer));
        }

        Configure(seed, lease: false);
        await ReloadAsync();

        IsDiscovered(await ScrapeUntilAsync(scrape => !ProbesLeases(scrape)), _peer).Should().BeTrue();
        await ScrapeUntilAsync(scrape => scrape.Value(Writable) == 1);
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public async Task Reload_drops_discovered_members_if_discovery_is_disabled_or_the_endpoints_are_replaced(bool replace, bool disable)
    {
        await using var other = await FakeEtcdMember.StartAsync(3);
        Start(TextWriter.Null);
        await ScrapeUntilAsync(scrape => IsDiscovered(scrape, _peer));

        Configure(replace ? other : _seed, lease: false, discover: !disable);
        await ReloadAsync();

        IsDiscovered(await ScrapeUntilAsync(scrape => !ProbesLeases(scrape)), _peer).Should().BeFalse();
    }

    public async Task DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _running.WaitAsync(Deadline);
        await _seed.DisposeAsync();
        await _peer.DisposeAsync();
    }

    public void Dispose()
    {
        _client.Dispose();
        _stopping.Dispose();
    }

    private static bool IsDiscovered(ExpositionText scrape, FakeEtcdMember member) =>
        scrape.Value("etcd_probe_endpoint_configured", ("etcd_endpoint", member.Address.Label), ("source", "discovered")) == 1;

    /// <summary>The tests turn off the lease probe in a reload, so these series show which configuration is exported.</summary>
    private static bool ProbesLeases(ExpositionText scrape) =>
        scrape.Samples("etcd_probe_attempts_total").Any(sample => sample.Has(("operation", "lease")));

    private void Configure(FakeEtcdMember seed, bool lease, int timeoutSeconds = 2, bool discover = true) => _configuration = $$"""
        clusters:
          - endpoints: [{{seed.Address.Label}}]
            discover: {{(discover ? "true" : "false")}}
            probe: { interval: 500ms, timeout: {{timeoutSeconds}}s, watch: false, lease: {{(lease ? "true" : "false")}} }
        """;

    private void Start(TextWriter log)
    {
        using var free = new TcpListener(IPAddress.Loopback, 0);
        free.Start();
        var address = $"{free.LocalEndpoint}";
        free.Stop();
        _client.BaseAddress = new Uri($"http://{address}");
        var environment = new CliEnvironment(TextWriter.Null, log, _ => null, _ => _configuration);
        string[] arguments = ["--config.file", "/config.yml", "--web.listen-address", address, "--web.enable-lifecycle"];
        _running =
            Task.Run(() => CommandLine.RunAsync(arguments, ExporterHost.RunAsync, CheckRunner.RunAsync, environment, _stopping.Token));
    }

    private async Task ReloadAsync()
    {
        using var response = await _client.PostAsync("/-/reload", null);
        response.EnsureSuccessStatusCode();
    }

    private async Task<ExpositionText> ScrapeUntilAsync(Func<ExpositionText, bool> predicate)
    {
        for (var waited = Stopwatch.StartNew(); waited.Elapsed < Deadline; await Task.Delay(20))
        {
            _running.IsCompleted.Should().BeFalse("the exporter must be running");
            try
            {
                var scrape = ExpositionText.Parse(await _client.GetStringAsync("/metrics"));
                if (predicate(scrape))
                {
                    return scrape;
                }
            }
            catch (HttpRequestException e) when (e.HttpRequestError == HttpRequestError.ConnectionError)
            {
                // The exporter is not listening yet.
            }
        }

        throw new TimeoutException("no scrape met the condition");
    }
}
