using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

/// <summary>An unresponsive DNS server must block only one dedicated thread per name.</summary>
public sealed class NameLookupsTests : IDisposable
{
    private readonly ManualResetEventSlim _answer = new();
    private int _asked;

    [Fact]
    public async Task No_thread_of_the_pool_waits()
    {
        var isOfThePool = true;
        using var lookups = new NameLookups(_ =>
        {
            isOfThePool = Thread.CurrentThread.IsThreadPoolThread;
            return [IPAddress.Loopback];
        });

        (await lookups.LookUpAsync("a", CancellationToken.None)).Should().Equal(IPAddress.Loopback);

        isOfThePool.Should().BeFalse();
    }

    [Fact]
    public async Task Who_asks_for_the_same_name_meanwhile_shares_the_answer_and_the_next_asks_anew()
    {
        using var lookups = new NameLookups(host =>
        {
            var addresses = AskSilent(host);
            return _asked == 1 ? throw new SocketException((int)SocketError.TryAgain) : addresses;
        });

        Task[] both = [lookups.LookUpAsync("a", CancellationToken.None), lookups.LookUpAsync("A", CancellationToken.None)];
        _answer.Set();
        foreach (var one in both)
        {
            await one.Awaiting(t => t).Should().ThrowAsync<SocketException>();
        }

        _asked.Should().Be(1);
        (await lookups.LookUpAsync("a", CancellationToken.None)).Should().Equal(IPAddress.Loopback);
    }

    [Fact]
    public async Task Silent_names_take_so_many_threads_and_whoever_gives_up_waits_for_none()
    {
        using var lookups = new NameLookups(AskSilent);
        using var patience = new CancellationTokenSource();

        var impatient = lookups.LookUpAsync("0", patience.Token);
        var others = Enumerable.Range(1, NameLookups.AtOnce).Select(i => lookups.LookUpAsync($"{i}", CancellationToken.None)).ToList();
        await Condition.EventuallyAsync(() => _asked == NameLookups.AtOnce, "all lookups but one have started");
        await patience.CancelAsync();

        await impatient.Awaiting(t => t).Should().ThrowAsync<OperationCanceledException>();
        others.Should().OnlyContain(o => !o.IsCompleted);
        _answer.Set();
        (await Task.WhenAll(others)).Should().HaveCount(NameLookups.AtOnce);
        _asked.Should().Be(NameLookups.AtOnce + 1);
    }

    public void Dispose() => _answer.Dispose();

    /// <summary>Simulates a DNS server that responds only when the test releases it.</summary>
    private IPAddress[] AskSilent(string host)
    {
        Interlocked.Increment(ref _asked);
        _answer.Wait();
        return [IPAddress.Loopback];
    }
}
