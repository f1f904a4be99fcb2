using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

/// <summary>Tests how the guard attributes a closed connection and when it yields the thread.</summary>
public sealed class ConnectionGuardTests
{
    private static readonly byte[] Settings = [0, 0, 0, 4, 0, 0, 0, 0, 0];

    private readonly FakeTimeProvider _time = new();
    private readonly ConnectionGuard _guard;

    public ConnectionGuardTests() =>
        _guard = new(new ConnectionTrace(usesTls: false, 0), new TrafficAllowance(1000), new IdleTimer(_time), _time);

    /// <summary>When a socket is shut down and then closed, a race decides whether its pending read returns 0 or throws.</summary>
    [Theory]
    [InlineData(true, true, "the server violated the HTTP/2 protocol")]
    [InlineData(true, false, "the server violated the HTTP/2 protocol")]
    [InlineData(false, true, "the server closed the connection before the response was complete")]
    [InlineData(false, false, "the server closed the connection before the response was complete")]
    public async Task Failure_detail_depends_on_whether_the_handler_or_the_server_closed_the_connection(
        bool isClosedByHandler, bool returnsZero, string expectedDetail)
    {
        await _guard.ReadAsync(
            (buffer, _) =>
            {
                Settings.CopyTo(buffer);
                return ValueTask.FromResult(Settings.Length);
            },
            new byte[100],
            CancellationToken.None);
        if (isClosedByHandler)
        {
            _guard.OnClosing();
        }

        var reading = async () => await _guard.ReadAsync(
            (_, _) => returnsZero ? ValueTask.FromResult(0) : throw new IOException("aborted"), new byte[100], CancellationToken.None);

        (await reading.Should().ThrowAsync<ConnectionEndedException>()).Which.Failure.Detail.Should().Be(expectedDetail);
    }

    [Fact]
    public async Task Server_that_sends_while_a_write_has_waited_for_over_ten_seconds_is_disconnected()
    {
        var drained = new TaskCompletionSource();
        var writing = _guard.WriteAsync((_, _) => new(drained.Task), Settings, CancellationToken.None);

        var receiving = () => ReceiveAfterAsync(TimeSpan.FromSeconds(11));

        await receiving.Should().ThrowAsync<ConnectionEndedException>().WithMessage("*has stopped reading");
        drained.SetResult();
        await writing;
    }

    [Fact]
    public async Task Pause_of_the_exporter_during_a_write_is_not_blamed_on_the_server()
    {
        Task<int>? receiving = null;

        await _guard.WriteAsync(
            (_, _) =>
            {
                receiving = ReceiveAfterAsync(TimeSpan.FromSeconds(11));
                return ValueTask.CompletedTask;
            },
            Settings,
            CancellationToken.None);

        (await receiving!).Should().Be(Settings.Length);
    }

    /// <summary>The handler waits for data with a zero-byte read and then reads into a buffer.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Guard_yields_the_thread_only_when_reads_keep_completing_synchronously(bool isBusy)
    {
        var context = new YieldCountingContext();
        for (var i = 0; i < 8; i++)
        {
            var dataAvailable = new TaskCompletionSource<int>();
            var waiting = _guard.ReadAsync((_, _) => isBusy ? new(0) : new(dataAvailable.Task), Memory<byte>.Empty, CancellationToken.None);
            dataAvailable.SetResult(0);
            await waiting;
            await context.RunAsync(() => _guard.ReadAsync(
                static (buffer, _) =>
                {
                    Settings.CopyTo(buffer);
                    return new(Settings.Length);
                },
                new byte[100],
                CancellationToken.None));
        }

        (context.YieldCount > 0).Should().Be(isBusy);
    }

    private async Task<int> ReceiveAfterAsync(TimeSpan delay)
    {
        _time.Advance(delay);
        return await _guard.ReadAsync((_, _) => new(Settings.Length), Settings.ToArray(), CancellationToken.None);
    }

    /// <summary>Counts the continuations that are posted instead of running inline.</summary>
    private sealed class YieldCountingContext : SynchronizationContext
    {
        public int YieldCount { get; private set; }

        public override void Post(SendOrPostCallback d, object? state)
        {
            YieldCount++;
            base.Post(d, state);
        }

        public ValueTask<int> RunAsync(Func<ValueTask<int>> read)
        {
            var previous = Current;
            SetSynchronizationContext(this);
            try
            {
                return read();
            }
            finally
            {
                SetSynchronizationContext(previous);
            }
        }
    }
}
