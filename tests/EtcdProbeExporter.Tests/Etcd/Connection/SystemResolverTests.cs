using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

/// <summary>An unresponsive DNS server must block only one dedicated thread per name.</summary>
public sealed class SystemResolverTests : IDisposable
{
    private readonly ManualResetEventSlim _canRespond = new();
    private int _lookupCount;

    [Fact]
    public async Task Lookup_does_not_run_on_a_thread_pool_thread()
    {
        var isThreadPoolThread = true;
        using var resolver = new SystemResolver(_ =>
        {
            isThreadPoolThread = Thread.CurrentThread.IsThreadPoolThread;
            return [IPAddress.Loopback];
        });

        (await resolver.ResolveAsync("a", CancellationToken.None)).Should().Equal(IPAddress.Loopback);

        isThreadPoolThread.Should().BeFalse();
    }

    [Fact]
    public async Task Concurrent_lookups_of_one_name_share_a_query_and_the_result_is_not_cached()
    {
        using var resolver = new SystemResolver(host =>
        {
            var addresses = ResolveWhenReleased(host);
            return _lookupCount == 1 ? throw new SocketException((int)SocketError.TryAgain) : addresses;
        });

        Task[] both = [resolver.ResolveAsync("a", CancellationToken.None), resolver.ResolveAsync("A", CancellationToken.None)];
        _canRespond.Set();
        foreach (var lookup in both)
        {
            await lookup.Awaiting(t => t).Should().ThrowAsync<SocketException>();
        }

        _lookupCount.Should().Be(1);
        (await resolver.ResolveAsync("a", CancellationToken.None)).Should().Equal(IPAddress.Loopback);
    }

    [Fact]
    public async Task Blocked_lookups_are_limited_in_number_and_can_be_canceled()
    {
        using var resolver = new SystemResolver(ResolveWhenReleased);
        using var cancellation = new CancellationTokenSource();

        var canceledLookup = resolver.ResolveAsync("0", cancellation.Token);
        var others = Enumerable.Range(1, SystemResolver.MaxConcurrency).Select(i => resolver.ResolveAsync($"{i}", CancellationToken.None))
            .ToList();
        await Condition.EventuallyAsync(() => _lookupCount == SystemResolver.MaxConcurrency, "all lookups but one have started");
        await cancellation.CancelAsync();

        await canceledLookup.Awaiting(t => t).Should().ThrowAsync<OperationCanceledException>();
        others.Should().OnlyContain(o => !o.IsCompleted);
        _canRespond.Set();
        (await Task.WhenAll(others)).Should().HaveCount(SystemResolver.MaxConcurrency);
        _lookupCount.Should().Be(SystemResolver.MaxConcurrency + 1);
    }

    public void Dispose() => _canRespond.Dispose();

    /// <summary>Simulates a DNS server that responds only when the test releases it.</summary>
    private IPAddress[] ResolveWhenReleased(string host)
    {
        Interlocked.Increment(ref _lookupCount);
        _canRespond.Wait();
        return [IPAddress.Loopback];
    }
}
