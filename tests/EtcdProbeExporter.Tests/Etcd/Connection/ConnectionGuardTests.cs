using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

/// <summary>Tests how the guard attributes a closed connection and when it yields the thread.</summary>
public sealed class ConnectionGuardTests
{
    private static readonly byte[] Settings = [0, 0, 0, 4, 0, 0, 0, 0, 0];

    private readonly ConnectionGuard _guard = new(
        new ConnectionTrace(secured: false, 0), new TrafficAllowance(1000), new Silence(TimeProvider.System), TimeProvider.System);

    /// <summary>When a socket is shut down and then closed, a race decides whether its pending read returns 0 or throws.</summary>
    [Theory]
    [InlineData(true, true, "the server violated the HTTP/2 protocol")]
    [InlineData(true, false, "the server violated the HTTP/2 protocol")]
    [InlineData(false, true, "the server closed the connection before the response was complete")]
    [InlineData(false, false, "the server closed the connection before the response was complete")]
    public async Task What_the_handler_closed_the_peer_did_not(bool byUs, bool withoutBytes, string why)
    {
        await _guard.ReadAsync(
            (buffer, _) =>
            {
                Settings.CopyTo(buffer);
                return ValueTask.FromResult(Settings.Length);
            },
            new byte[100],
            CancellationToken.None);
        if (byUs)
        {
            _guard.Closes();
        }

        var reading = async () => await _guard.ReadAsync(
            (_, _) => withoutBytes ? ValueTask.FromResult(0) : throw new IOException("aborted"), new byte[100], CancellationToken.None);

        (await reading.Should().ThrowAsync<ConnectionEndedException>()).Which.Failure.Detail.Should().Be(why);
    }

    /// <summary>The handler waits for data with a zero-byte read and then reads into a buffer.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Only_a_peer_that_keeps_it_busy_costs_a_thread_its_turn(bool isBusy)
    {
        var turns = new Turns();
        for (var i = 0; i < 8; i++)
        {
            var comes = new TaskCompletionSource<int>();
            var waiting = _guard.ReadAsync((_, _) => isBusy ? new(0) : new(comes.Task), Memory<byte>.Empty, CancellationToken.None);
            comes.SetResult(0);
            await waiting;
            await turns.CountAsync(() => _guard.ReadAsync(
                static (buffer, _) =>
                {
                    Settings.CopyTo(buffer);
                    return new(Settings.Length);
                },
                new byte[100],
                CancellationToken.None));
        }

        (turns.GivenUp > 0).Should().Be(isBusy);
    }

    /// <summary>Counts the continuations that are posted instead of running inline.</summary>
    private sealed class Turns : SynchronizationContext
    {
        public int GivenUp { get; private set; }

        public override void Post(SendOrPostCallback d, object? state)
        {
            GivenUp++;
            base.Post(d, state);
        }

        public ValueTask<int> CountAsync(Func<ValueTask<int>> read)
        {
            var before = Current;
            SetSynchronizationContext(this);
            try
            {
                return read();
            }
            finally
            {
                SetSynchronizationContext(before);
            }
        }
    }
}
