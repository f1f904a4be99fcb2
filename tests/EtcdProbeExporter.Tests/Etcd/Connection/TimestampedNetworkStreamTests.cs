using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

/// <summary>These tests use real sockets and check only the order of timestamps.</summary>
public sealed class TimestampedNetworkStreamTests : IDisposable
{
    private static readonly TimeProvider Time = TimeProvider.System;

    private readonly Socket _client = new(SocketType.Stream, ProtocolType.Tcp);
    private readonly Socket _server;

    public TimestampedNetworkStreamTests()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        _client.Connect(listener.LocalEndpoint);
        _server = listener.AcceptSocket();
        _server.NoDelay = true;
    }

    [LinuxFact]
    public async Task Arrival_time_is_when_the_last_byte_arrived_not_when_it_was_read()
    {
        var time = new ManualTimeProvider();
        time.Advance(Time.GetUtcNow().AddHours(1) - time.GetUtcNow()); // Every read happens at this time, long after its data arrived.
        await using var stream = new TimestampedNetworkStream(_client, time) { MaxTimestampAge = TimeSpan.MaxValue };
        var read = new byte[8];
        await Condition.EventuallyAsync(
            () => _server.Send([0]) == 1 && stream.ReadAsync(read).AsTask().Result == 1 && stream.ArrivedAt is not null,
            "Linux has enabled timestamps, which it does asynchronously");

        await SendAsync(1);
        var firstArrivedAt = Time.GetUtcNow();
        await SendAsync(2);
        var secondArrivedAt = Time.GetUtcNow();

        read[..await stream.ReadAsync(read)].Should().Equal(1, 2);
        (time.GetUtcNow() - (time.Now() - stream.ArrivedAt)).Should().BeOnOrAfter(firstArrivedAt).And.BeOnOrBefore(secondArrivedAt);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(-2)]
    public async Task Arrival_time_is_unknown_after_a_wall_clock_change(int hours)
    {
        await using var stream = new TimestampedNetworkStream(_client, new FakeTimeProvider(Time.GetUtcNow().AddHours(hours)));
        await SendAsync(1);

        (await stream.ReadAsync(new byte[8])).Should().Be(1);

        stream.ArrivedAt.Should().BeNull();
    }

    [Fact]
    public async Task Read_waits_for_data_and_returns_zero_at_end_of_stream()
    {
        await using var stream = new TimestampedNetworkStream(_client, Time);
        var reading = stream.ReadAsync(new byte[8]).AsTask();
        reading.IsCompleted.Should().BeFalse();

        await _server.SendAsync(new byte[3]);
        _server.Shutdown(SocketShutdown.Send);

        (await reading).Should().Be(3);
        (await stream.ReadAsync(new byte[8])).Should().Be(0);
    }

    public void Dispose()
    {
        _client.Dispose();
        _server.Dispose();
    }

    /// <summary>Sends one byte and waits until it is available, unread, in the client socket.</summary>
    private async Task SendAsync(byte number)
    {
        await _server.SendAsync(new[] { number });
        await Condition.EventuallyAsync(() => _client.Available == number, "the byte has arrived");
    }
}
