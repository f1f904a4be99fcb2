using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.Harness.Faults;

/// <summary>Specifies how a relay handles connections.</summary>
internal enum RelayMode
{
    Forward,

    /// <summary>The relay does not listen, so connections are refused.</summary>
    Refuse,

    /// <summary>Connections are accepted and closed immediately.</summary>
    Close,

    /// <summary>Connections are accepted, but all data is dropped, including on existing connections.</summary>
    Silent,
}

/// <summary>An in-process TCP proxy that simulates a slow, broken, blackholed or redirected network path to a member.</summary>
internal sealed class TcpRelay : IAsyncDisposable
{
    private readonly IPEndPoint _address;
    private CancellationTokenSource _modeLifetime = new();
    private Task _acceptTask = Task.CompletedTask;
    private volatile bool _isDropping;

    /// <param name="mode">The initial mode.</param>
    /// <param name="targetPort">The port on 127.0.0.1 to forward to, or null to discard the data of all connections.</param>
    /// <param name="address">The address to listen on, or null to pick a free port on 127.0.0.1.</param>
    public TcpRelay(RelayMode mode, int? targetPort = null, IPEndPoint? address = null)
    {
        (_address, TargetPort) = (address ?? new IPEndPoint(IPAddress.Loopback, Ports.Next()), targetPort);
        Start(mode);
    }

    /// <summary>The address as host:port, which is also the endpoint label.</summary>
    public string Endpoint => _address.ToString();

    /// <summary>The port to which new connections are forwarded.</summary>
    public int? TargetPort { get; set; }

    /// <summary>The delay added to each chunk in each direction, on both existing and new connections.</summary>
    public TimeSpan Delay { get; set; }

    /// <summary>The process whose connections <see cref="Delay"/> applies to, or null to delay all. Set it only once.</summary>
    public int? DelayedProcessId { get; set; }

    /// <summary>The bandwidth limit per connection and direction, or null for no limit.</summary>
    public int? BytesPerSecond { get; set; }

    /// <summary>Whether new connections are closed immediately, while the existing ones keep working.</summary>
    public bool ClosesNewConnections { get; set; }

    /// <summary>Changes the mode. Existing connections are closed unless the new mode is <see cref="RelayMode.Silent"/>.</summary>
    public async Task SetModeAsync(RelayMode mode)
    {
        if (mode == RelayMode.Silent)
        {
            _isDropping = true;
            return;
        }

        await StopAsync();
        _modeLifetime = new CancellationTokenSource();
        Start(mode);
    }

    public ValueTask DisposeAsync() => new(StopAsync());

    private async Task StopAsync()
    {
        await _modeLifetime.CancelAsync();
        await _acceptTask;
        _modeLifetime.Dispose();
    }

    private void Start(RelayMode mode)
    {
        _isDropping = mode == RelayMode.Silent;
        _acceptTask = mode == RelayMode.Refuse ? Task.CompletedTask : AcceptAsync(mode, _modeLifetime.Token);
    }

    private async Task AcceptAsync(RelayMode mode, CancellationToken cancellationToken)
    {
        using var listener = new TcpListener(_address);
        listener.Start();
        var connections = new List<Task>();
        try
        {
            while (true)
            {
                var client = await listener.AcceptTcpClientAsync(cancellationToken);
                connections.RemoveAll(c => c.IsCompleted);
                connections.Add(ServeAsync(client, mode, cancellationToken));
            }
        }
        catch (OperationCanceledException)
        {
            // Closing the socket is not enough. A child that another test forks keeps it listening until exec, which blocks the next bind.
            listener.Server.Shutdown(SocketShutdown.Both);
            await Task.WhenAll(connections);
        }
    }

    private async Task ServeAsync(TcpClient client, RelayMode mode, CancellationToken cancellationToken)
    {
        using var accepted = client;
        if (mode == RelayMode.Close || ClosesNewConnections)
        {
            return;
        }

        // Nagle's algorithm would add 40 ms to some exchanges.
        using var member = new TcpClient { NoDelay = true };
        accepted.NoDelay = true;
        using var connectionLifetime = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            if (TargetPort is not { } targetPort)
            {
                // Read until the client closes the connection and then release it, so that file descriptors do not leak.
                await accepted.GetStream().CopyToAsync(Stream.Null, cancellationToken);
                return;
            }

            await member.ConnectAsync(IPAddress.Loopback, targetPort, cancellationToken);
            var (downstream, upstream) = (accepted.GetStream(), member.GetStream());
            var sourcePort = ((IPEndPoint)accepted.Client.RemoteEndPoint!).Port;
            var isFromDelayedProcess = new Lazy<bool>(() => DelayedProcessId is { } id && ProcessSockets.OwnsPort(id, sourcePort));
            TimeSpan GetDelay() => DelayedProcessId is null || isFromDelayedProcess.Value ? Delay : TimeSpan.Zero;
            await Task.WhenAny(
                PumpAsync(downstream, upstream, GetDelay, connectionLifetime.Token),
                PumpAsync(upstream, downstream, GetDelay, connectionLifetime.Token));
            await connectionLifetime.CancelAsync(); // One side has closed the connection.
        }
        catch (Exception e) when (e is IOException or SocketException or OperationCanceledException)
        {
            // The member is down, the mode has changed, or the relay was disposed.
        }
    }

    // Each chunk is queued with its own due time, so the delay does not reduce bandwidth.
    private async Task PumpAsync(NetworkStream from, NetworkStream to, Func<TimeSpan> getDelay, CancellationToken cancellationToken)
    {
        var queue = Channel.CreateUnbounded<(byte[] Chunk, long Due)>();
        var writing = WriteAsync(queue.Reader, to, cancellationToken);
        var buffer = new byte[16_384];
        var nextReadAt = 0L;
        try
        {
            while (await from.ReadAsync(buffer, cancellationToken) is var read and > 0)
            {
                if (!_isDropping)
                {
                    queue.Writer.TryWrite((buffer[..read], Environment.TickCount64 + (long)getDelay().TotalMilliseconds));
                }

                if (BytesPerSecond is { } rate)
                {
                    nextReadAt = Math.Max(nextReadAt, Environment.TickCount64) + (read * 1000L / rate);
                    await Task.Delay((int)Math.Max(0, nextReadAt - Environment.TickCount64), cancellationToken);
                }
            }
        }
        catch (Exception e) when (e is IOException or OperationCanceledException)
        {
            // One side reset the connection, the mode has changed, or the relay was disposed.
        }

        queue.Writer.Complete();
        await writing;
    }

    private async Task WriteAsync(ChannelReader<(byte[] Chunk, long Due)> queue, NetworkStream to, CancellationToken cancellationToken)
    {
        try
        {
            await foreach (var (chunk, due) in queue.ReadAllAsync(cancellationToken))
            {
                if (due - Environment.TickCount64 is var wait and > 0)
                {
                    await Task.Delay((int)wait, cancellationToken);
                }

                if (!_isDropping)
                {
                    await to.WriteAsync(chunk, cancellationToken);
                }
            }
        }
        catch (Exception e) when (e is IOException or OperationCanceledException)
        {
            // One side reset the connection, the mode has changed, or the relay was disposed.
        }
    }
}
