using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

/// <summary>How a connection ended is settled by whoever ended it.</summary>
public sealed class ConnectionGuardTests
{
    private static readonly byte[] Settings = [0, 0, 0, 4, 0, 0, 0, 0, 0];

    private readonly ConnectionGuard _guard = new(
        new ConnectionTrace(secured: false, 0), new TrafficAllowance(1000), new Silence(TimeProvider.System), TimeProvider.System);

    /// <summary>A socket that is shut down and then closed gives its pending read no bytes, or an exception: a race of the two.</summary>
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

    /// <summary>The handler waits for something to come with a read without a buffer, and then reads it.</summary>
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

    /// <summary>Counts what is put off until another thread, or this one, is free.</summary>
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
