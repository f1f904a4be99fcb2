using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;

namespace EtcdProbeExporter.Harness;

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
internal sealed class Relay : IAsyncDisposable
{
    private readonly IPEndPoint _address;
    private CancellationTokenSource _era = new();
    private Task _running = Task.CompletedTask;
    private volatile bool _silent;

    /// <param name="mode">The initial mode.</param>
    /// <param name="target">The port on 127.0.0.1 to forward to, or null to discard the data of all connections.</param>
    /// <param name="address">The address to listen on, or null to pick a free port on 127.0.0.1.</param>
    public Relay(RelayMode mode, int? target = null, IPEndPoint? address = null)
    {
        (_address, Target) = (address ?? new IPEndPoint(IPAddress.Loopback, Ports.Next()), target);
        Begin(mode);
    }

    /// <summary>The address as host:port, which is also the endpoint label.</summary>
    public string Endpoint => _address.ToString();

    /// <summary>The port to which new connections are forwarded.</summary>
    public int? Target { get; set; }

    /// <summary>The delay added to each chunk in each direction, on both existing and new connections.</summary>
    public TimeSpan Delay { get; set; }

    /// <summary>The bandwidth limit per connection and direction, or null for no limit.</summary>
    public int? BytesPerSecond { get; set; }

    /// <summary>Changes the mode. Existing connections are closed unless the new mode is <see cref="RelayMode.Silent"/>.</summary>
    public async Task SwitchAsync(RelayMode mode)
    {
        if (mode == RelayMode.Silent)
        {
            _silent = true;
            return;
        }

        await EndAsync();
        _era = new CancellationTokenSource();
        Begin(mode);
    }

    public ValueTask DisposeAsync() => new(EndAsync());

    private async Task EndAsync()
    {
        await _era.CancelAsync();
        await _running;
        _era.Dispose();
    }

    private void Begin(RelayMode mode)
    {
        _silent = mode == RelayMode.Silent;
        _running = mode == RelayMode.Refuse ? Task.CompletedTask : AcceptAsync(mode, _era.Token);
    }

    private async Task AcceptAsync(RelayMode mode, CancellationToken ended)
    {
        using var listener = new TcpListener(_address);
        listener.Start();
        var connections = new List<Task>();
        try
        {
            while (true)
            {
                var client = await listener.AcceptTcpClientAsync(ended);
                connections.RemoveAll(c => c.IsCompleted);
                connections.Add(ServeAsync(client, mode, ended));
            }
        }
        catch (OperationCanceledException)
        {
            await Task.WhenAll(connections);
        }
    }

    private async Task ServeAsync(TcpClient client, RelayMode mode, CancellationToken ended)
    {
        using var accepted = client;
        if (mode == RelayMode.Close)
        {
            return;
        }

        using var member = new TcpClient();
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ended);
        try
        {
            if (Target is not { } target)
            {
                // Read until the client closes the connection and then release it, so that file descriptors do not leak.
                await accepted.GetStream().CopyToAsync(Stream.Null, ended);
                return;
            }

            await member.ConnectAsync(IPAddress.Loopback, target, ended);
            var (near, far) = (accepted.GetStream(), member.GetStream());
            await Task.WhenAny(PumpAsync(near, far, either.Token), PumpAsync(far, near, either.Token));
            await either.CancelAsync(); // One side has closed the connection.
        }
        catch (Exception e) when (e is IOException or SocketException or OperationCanceledException)
        {
            // The member is down, the mode has changed, or the relay was disposed.
        }
    }

    // Each chunk is queued with its own due time, so the delay does not reduce bandwidth.
    private async Task PumpAsync(NetworkStream from, NetworkStream to, CancellationToken ended)
    {
        var queue = Channel.CreateUnbounded<(byte[] Chunk, long Due)>();
        var writing = WriteAsync(queue.Reader, to, ended);
        var buffer = new byte[16_384];
        var free = 0L;
        try
        {
            while (await from.ReadAsync(buffer, ended) is var read and > 0)
            {
                if (!_silent)
                {
                    queue.Writer.TryWrite((buffer[..read], Environment.TickCount64 + (long)Delay.TotalMilliseconds));
                }

                if (BytesPerSecond is { } rate)
                {
                    free = Math.Max(free, Environment.TickCount64) + (read * 1000L / rate);
                    await Task.Delay((int)Math.Max(0, free - Environment.TickCount64), ended);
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

    private async Task WriteAsync(ChannelReader<(byte[] Chunk, long Due)> queue, NetworkStream to, CancellationToken ended)
    {
        try
        {
            await foreach (var (chunk, due) in queue.ReadAllAsync(ended))
            {
                if (due - Environment.TickCount64 is var wait and > 0)
                {
                    await Task.Delay((int)wait, ended);
                }

                if (!_silent)
                {
                    await to.WriteAsync(chunk, ended);
                }
            }
        }
        catch (Exception e) when (e is IOException or OperationCanceledException)
        {
            // One side reset the connection, the mode has changed, or the relay was disposed.
        }
    }
}
