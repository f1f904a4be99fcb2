using System.Collections.Concurrent;
using System.Net;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Tests.Web;

/// <summary>Tests that the routes whose response grows with the fleet stay out of the probes' way, and out of each other's.</summary>
public sealed class FleetRouteTests
{
    private Action _onRender = () => { };

    public static TheoryData<string> Paths { get; } =
        ["/metrics", "/", "/api/v1/status", "/sd/etcd", "/api/v1/incidents", "/api/v1/events"];

    [Theory]
    [MemberData(nameof(Paths))]
    public async Task Concurrent_requests_are_rendered_one_at_a_time_outside_the_thread_pool(string path)
    {
        await using var server = await StartAsync();
        var renderings = new ConcurrentBag<(bool IsInPool, int Concurrency)>();
        var concurrency = 0;
        _onRender = () =>
        {
            renderings.Add((Thread.CurrentThread.IsThreadPoolThread, Interlocked.Increment(ref concurrency)));
            Thread.Yield();
            Interlocked.Decrement(ref concurrency);
        };

        await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => server.Client.GetStringAsync(path + "?since=1h")));

        renderings.Distinct().Should().Equal((false, 1));
    }

    [Fact]
    public async Task Busy_route_blocks_no_other_route_and_no_health_check()
    {
        await using var server = await StartAsync();
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var finish = new ManualResetEventSlim();
        _onRender = () =>
        {
            if (started.TrySetResult())
            {
                finish.Wait(Condition.Deadline);
            }
        };
        var busy = server.Client.GetAsync("/api/v1/incidents?since=1h");
        await started.Task.WaitAsync(Condition.Deadline);

        foreach (var path in (string[])["/metrics", "/", "/api/v1/status", "/api/v1/events", "/api/v1/health", "/-/healthy", "/-/ready"])
        {
            (await server.Client.GetAsync(path)).StatusCode.Should().Be(HttpStatusCode.OK, path);
        }

        busy.IsCompleted.Should().BeFalse();
        finish.Set();
        (await busy).StatusCode.Should().Be(HttpStatusCode.OK);
    }

    /// <summary>Every route reads the cluster reports, the metrics or, for <c>?since=</c>, the history's clock as it renders.</summary>
    private Task<TestServer> StartAsync()
    {
        var errors = new InternalErrorReporter(TimeProvider.System, new RecordingLogger<Routes>());
        var exporter = new FakeExporter { OnGetClusterReports = () => _onRender() };
        var history = new IncidentStore(new ObservedClock(() => _onRender()));
        var metrics = new MetricsEndpoint(new MetricRegistry(TimeProvider.System), () => _onRender(), errors);
        return TestServer.StartAsync(new Routes(new WebConfiguration(), exporter, history, metrics, errors).Map);
    }

    private sealed class ObservedClock(Action onRead) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow()
        {
            onRead();
            return base.GetUtcNow();
        }
    }
}
