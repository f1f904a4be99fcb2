using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Monitoring;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.JsonGateway;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Hosting;
using Etcdserverpb;

namespace EtcdProbeExporter.Tests.Probing.JsonGateway;

public sealed class JsonGatewayProbeTests
{
    private static readonly (int, string) NotFound = (404, "404 page not found");
    private static readonly (int, string) Unavailable = (503, "");

    [Theory]
    [InlineData(null, false)]
    [InlineData(true, true)]
    public async Task Missing_gateway_is_tried_in_every_interval_only_if_it_is_expected(bool? setting, bool isRepeated)
    {
        await using var gateway = await FakeJsonGateway.StartAsync();
        await using var member = await FakeEtcdMember.StartAsync(1);
        gateway.Respond = _ => NotFound;
        using var monitor = CreateMonitor(gateway, setting, member);
        using var stop = new CancellationTokenSource();

        var run = monitor.RunAsync(stop.Token);
        await Condition.EventuallyAsync(() => monitor.Latest.JsonGateways is { Failing.Count: 1 }, "the failure is evaluated");
        var reads = member.CountRequests("Range");
        await Condition.EventuallyAsync(
            () => isRepeated ? gateway.Requests.Count >= 5 : member.CountRequests("Range") >= reads + 30, "further rounds complete");
        await stop.CancelAsync();
        await run.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);

        (gateway.Requests.Count > 1).Should().Be(isRepeated);
        gateway.Requests.DistinctBy(request => request.Connection).Should().ContainSingle();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Configured_and_discovered_endpoints_wait_for_the_turn_of_their_cluster(bool hasTurn)
    {
        await using var gateway = await FakeJsonGateway.StartAsync();
        await using var seed = await FakeEtcdMember.StartAsync(1);
        await using var discovered = await FakeEtcdMember.StartAsync(2);
        using var monitor = CreateMonitor(gateway, setting: null, seed);
        using var stop = new CancellationTokenSource();
        if (!hasTurn)
        {
            ReserveAllTurns(monitor);
        }

        var run = monitor.RunAsync(stop.Token);
        monitor.Prober.AddDiscovered(discovered.Address with { JsonGatewayUrl = gateway.Url });
        await Condition.EventuallyAsync(
            () => hasTurn ? CountKeys(gateway) == 2 : discovered.CountRequests("Range") >= 30, "several rounds complete");
        await stop.CancelAsync();
        await run.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);

        CountKeys(gateway).Should().Be(hasTurn ? 2 : 0);
    }

    [Fact]
    public async Task Failure_of_a_working_gateway_does_not_wait_for_a_turn()
    {
        await using var gateway = await FakeJsonGateway.StartAsync();
        await using var member = await FakeEtcdMember.StartAsync(1);
        using var monitor = CreateMonitor(gateway, setting: null, member);
        using var stop = new CancellationTokenSource();
        var run = monitor.RunAsync(stop.Token);
        await Condition.EventuallyAsync(() => monitor.Latest.JsonGateways is { IsAnyWorking: true }, "the gateway works");

        ReserveAllTurns(monitor);
        gateway.Aborts = true;

        await Condition.EventuallyAsync(() => monitor.Latest.JsonGateways is { IsOutage: true }, "the failure is evaluated");
        await stop.CancelAsync();
        await run.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
    }

    [Fact]
    public async Task Problem_is_logged_once_and_does_not_wait_for_a_turn_after_a_reload()
    {
        await using var gateway = await FakeJsonGateway.StartAsync();
        await using var member = await FakeEtcdMember.StartAsync(1);
        var working = gateway.Respond;
        gateway.Respond = _ => NotFound;
        using var log = new RecordingLoggerFactory();
        var configuration = CreateConfiguration(gateway, setting: true, member);
        using var first = new ClusterMonitor(TestDependencies.CreateClusterContext(configuration, loggers: log), FeatureProbes.All);
        await RunUntilAsync(first, () => first.Latest.JsonGateways is { IsOutage: true }, "the failure is evaluated");

        using var second = new ClusterMonitor(
            TestDependencies.CreateClusterContext(configuration, loggers: log), FeatureProbes.All, previous: first);
        second.TakeOver();
        ReserveAllTurns(second);
        gateway.Respond = working;

        await RunUntilAsync(second, () => second.Latest.JsonGateways is { IsAnyWorking: true }, "the gateway is read again");
        log.Lines.Where(line => line.Contains("JSON gateway", StringComparison.Ordinal)).Should().SatisfyRespectively(
            failed => failed.Should().ContainAll("level=warn", "probe failed", member.Address.Label, "reason=not_found", "HTTP 404"),
            recovered => recovered.Should().Contain("probe recovered"));
    }

    [Fact]
    public async Task Gateway_that_never_worked_is_logged_without_a_warning()
    {
        await using var gateway = await FakeJsonGateway.StartAsync();
        await using var member = await FakeEtcdMember.StartAsync(1);
        gateway.Respond = _ => NotFound;
        using var log = new RecordingLoggerFactory();
        var cluster = TestDependencies.CreateClusterContext(CreateConfiguration(gateway, setting: null, member), loggers: log);
        using var monitor = new ClusterMonitor(cluster, FeatureProbes.All);

        await RunUntilAsync(monitor, () => monitor.Latest.JsonGateways is { Failing.Count: 1 }, "the failure is evaluated");

        log.Lines.Should().ContainSingle(line => line.Contains("JSON gateway", StringComparison.Ordinal))
            .Which.Should().StartWith("level=info");
    }

    /// <summary>Otherwise, one broken gateway would be the cluster's only result for long enough to page.</summary>
    [Fact]
    public async Task Endpoints_of_a_cluster_share_their_turn()
    {
        await using var gateway = await FakeJsonGateway.StartAsync();
        await using var first = await FakeEtcdMember.StartAsync(1);
        await using var late = await FakeEtcdMember.StartAsync(2);
        late.IsReadBlocked = _ => true;
        using var monitor = CreateMonitor(gateway, setting: null, first, late);
        using var stop = new CancellationTokenSource();
        var run = monitor.RunAsync(stop.Token);
        await Condition.EventuallyAsync(() => gateway.Requests.Count > 0, "the first gateway is read");

        ReserveAllTurns(monitor);
        late.IsReadBlocked = _ => false;

        await Condition.EventuallyAsync(() => CountKeys(gateway) == 2, "both gateways are read");
        await stop.CancelAsync();
        await run.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
    }

    [Fact]
    public async Task Single_failure_is_not_reported()
    {
        await using var gateway = await FakeJsonGateway.StartAsync();
        await using var member = await FakeEtcdMember.StartAsync(1);
        var working = gateway.Respond;
        gateway.Respond = number => number == 1 ? Unavailable : working(number);

        var result = await ProbeOnceAsync(member, gateway);

        result!.Failure.Should().BeNull();
        gateway.Requests.DistinctBy(request => request.Connection).Should().HaveCount(2);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Failure_counts_only_if_the_same_read_works_over_gRPC(bool worksOverGrpc)
    {
        await using var gateway = await FakeJsonGateway.StartAsync();
        await using var member = await FakeEtcdMember.StartAsync(1);
        gateway.Respond = _ => Unavailable;
        member.IsReadBlocked = request => !worksOverGrpc && RangeRequest.Parser.ParseFrom(request.Message).CountOnly;

        var result = await ProbeOnceAsync(member, gateway);

        (result?.Failure is not null).Should().Be(worksOverGrpc);
        gateway.Requests.Should().NotBeEmpty();
    }

    [Theory]
    [InlineData("""{"code":16,"message":"etcdserver: invalid auth token"}""", false)]
    [InlineData("Authorization Required", true)]
    public async Task Status_401_is_a_failure_unless_it_is_from_etcd(string body, bool isFailure)
    {
        await using var gateway = await FakeJsonGateway.StartAsync();
        await using var member = await FakeEtcdMember.StartAsync(1);
        gateway.Respond = _ => (401, body);

        var result = await ProbeOnceAsync(member, gateway);

        (result!.Failure is not null).Should().Be(isFailure);
    }

    /// <summary>A firewall or an expired certificate fails every new connection, and leaves the established one working.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Failed_connection_counts_only_if_a_new_gRPC_connection_works(bool acceptsConnections)
    {
        await using var gateway = await FakeJsonGateway.StartAsync();
        await using var member = await FakeEtcdMember.StartAsync(1);
        gateway.Aborts = true;
        member.IsReadBlocked = request => !acceptsConnections && request.Connection != member.Requests[0].Connection;

        var result = await ProbeOnceAsync(member, gateway);

        (result?.Failure?.Kind).Should().Be(acceptsConnections ? JsonGatewayFailureKind.Connect : null);
        gateway.Requests.Should().NotBeEmpty();
    }

    /// <summary>Each endpoint reads its own key.</summary>
    private static int CountKeys(FakeJsonGateway gateway) => gateway.Requests.DistinctBy(request => request.Body).Count();

    /// <summary>Takes the turns of the next ten minutes, as other clusters would.</summary>
    private static void ReserveAllTurns(ClusterMonitor monitor)
    {
        for (var turn = 0; turn < 600 * FleetLimits.FirstGatewayReadsPerSecond; turn++)
        {
            monitor.Cluster.Limits.FirstGatewayReads.Reserve(monitor.Cluster.Time.Now());
        }
    }

    private static async Task<JsonGatewayResult?> ProbeOnceAsync(FakeEtcdMember member, FakeJsonGateway gateway)
    {
        using var monitor = CreateMonitor(gateway, setting: null, member);
        var prober = monitor.Prober.Endpoints[0];
        prober.Endpoint.Expiry.Disable();
        await prober.Endpoint.MemberList.PollAsync(CancellationToken.None);
        await prober.Probes.Single(probe => probe.Operation == ProbeOperation.GetLocal).ProbeNowAsync(CancellationToken.None);
        var gatewayProbe = prober.OptionalProbes.OfType<JsonGatewayProbe>().Single();
        await gatewayProbe.RunOnceAsync(CancellationToken.None);
        return (JsonGatewayResult?)gatewayProbe.GetResult();
    }

    private static async Task RunUntilAsync(ClusterMonitor monitor, Func<bool> condition, string description)
    {
        using var stop = new CancellationTokenSource();
        var run = monitor.RunAsync(stop.Token);
        await Condition.EventuallyAsync(condition, description);
        await stop.CancelAsync();
        await run.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
    }

    private static ClusterMonitor CreateMonitor(FakeJsonGateway gateway, bool? setting, params FakeEtcdMember[] members) =>
        new(TestDependencies.CreateClusterContext(CreateConfiguration(gateway, setting, members)), FeatureProbes.All);

    private static ClusterConfiguration CreateConfiguration(FakeJsonGateway gateway, bool? setting, params FakeEtcdMember[] members) =>
        ClusterConfiguration.Default with
        {
            Endpoints = [.. members.Select(member => member.Address with { JsonGatewayUrl = gateway.Url })],
            Probe = new() { Interval = TimeSpan.FromMilliseconds(100), Write = WriteMode.None, JsonGateway = setting },
        };
}
