using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Tests.Common;

namespace EtcdProbeExporter.Tests.Etcd;

public sealed class RotatingConnectionTests : IDisposable
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(6);

    private readonly ManualTimeProvider _time = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly List<EtcdClient> _validated = [];
    private string? _error;

    [Fact]
    public async Task Connection_is_replaced_only_after_its_lifetime()
    {
        using var connection = Start();
        var first = await GetClientAsync(connection);

        await AdvanceAsync(TimeSpan.FromMinutes(9));
        (await GetClientAsync(connection)).Should().BeSameAs(first);
        await AdvanceAsync(TimeSpan.FromMinutes(3));

        await Condition.EventuallyAsync(() => _validated.Count == 1, "a new connection is validated");
        (await GetClientAsync(connection)).Should().BeSameAs(_validated[0]).And.NotBeSameAs(first);
    }

    [Fact]
    public async Task Failed_validation_keeps_the_current_connection_and_is_retried()
    {
        using var connection = Start();
        var first = await GetClientAsync(connection);
        _error = "no handshake";

        await AdvanceAsync(TimeSpan.FromMinutes(14));
        _validated.Should().HaveCountGreaterThan(1);
        (await GetClientAsync(connection)).Should().BeSameAs(first);

        _error = null;
        await AdvanceAsync(TimeSpan.FromMinutes(2));
        (await GetClientAsync(connection)).Should().BeSameAs(_validated[^1]).And.NotBeSameAs(first);
    }

    [Fact]
    public async Task Call_on_a_disposed_connection_returns_a_failure()
    {
        var connection = Start();
        await _stop.CancelAsync();
        connection.Dispose();

        var response = await connection.UseAsync(client => client.StatusAsync(TimeSpan.FromSeconds(5), CancellationToken.None));

        response.IsOk.Should().BeFalse();
    }

    public void Dispose() => _stop.Dispose();

    private static Task<EtcdClient> GetClientAsync(RotatingConnection connection) => connection.UseAsync(Task.FromResult);

    private RotatingConnection Start()
    {
        var cluster = new ClusterConfiguration { Name = "c", Endpoints = [new EndpointAddress("http", "127.0.0.1", 1)] };
        var context = TestDependencies.CreateClusterContext(cluster, _time);
        var connection = new RotatingConnection(cluster.Endpoints[0], context, static _ => { });
        var loops = new LoopGroup(_time);
        loops.AddRecurring(TestDependencies.CreateErrorBoundary(TestDependencies.CreateErrorReporter()), token =>
            connection.RotateIfNeededAsync(ValidateAsync, token));
        _ = loops.RunAsync(_stop.Token);
        return connection;
    }

    private Task<string?> ValidateAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        _validated.Add(client);
        return Task.FromResult(_error);
    }

    /// <summary>Advances the clock in steps, waiting for the loop to become idle before each one.</summary>
    private async Task AdvanceAsync(TimeSpan duration)
    {
        for (var remaining = duration; remaining > TimeSpan.Zero; remaining -= Step)
        {
            await Condition.EventuallyAsync(() => _time.PendingTimerCount > 0, "the loop waits");
            _time.Advance(Step);
        }

        await Condition.EventuallyAsync(() => _time.PendingTimerCount > 0, "the loop waits");
    }
}
