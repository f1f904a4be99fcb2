using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Tests.Metrics;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

/// <summary>These tests use real sockets and check only the order of timestamps.</summary>
public sealed class ArrivalStreamTests : IDisposable
{
    private static readonly TimeProvider Time = TimeProvider.System;

    private readonly Socket _ours = new(SocketType.Stream, ProtocolType.Tcp);
    private readonly Socket _peer;

    public ArrivalStreamTests()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        _ours.Connect(listener.LocalEndpoint);
        _peer = listener.AcceptSocket();
        _peer.NoDelay = true;
    }

    /// <summary>
    /// The test retries, because Linux enables timestamps with a short delay and a busy machine can delay the read for too long.
    /// </summary>
    [Fact]
    public async Task Bytes_have_arrived_when_the_last_of_them_did_and_not_when_they_are_read()
    {
        await using var stream = new ArrivalStream(_ours, Time);
        var tries = 0;
        TimeSpan between, here;
        do
        {
            await SendAsync(1);
            between = Time.Now();
            await SendAsync(2);
            here = Time.Now();

            var read = new byte[8];
            read[..await stream.ReadAsync(read)].Should().Equal(1, 2);
        }
        while (!(stream.ArrivedAt > between && stream.ArrivedAt < here) && ++tries < 10_000);

        stream.ArrivedAt.Should().BeGreaterThan(between).And.BeLessThan(here);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(-2)]
    public async Task When_they_arrived_is_not_known_by_a_clock_that_was_set(int hours)
    {
        await using var stream = new ArrivalStream(_ours, new FixedTime(Time.GetUtcNow().AddHours(hours)));
        await SendAsync(1);

        (await stream.ReadAsync(new byte[8])).Should().Be(1);

        stream.ArrivedAt.Should().BeNull();
    }

    [Fact]
    public async Task What_is_not_there_yet_is_waited_for_and_the_end_is_told()
    {
        await using var stream = new ArrivalStream(_ours, Time);
        var reading = stream.ReadAsync(new byte[8]).AsTask();
        reading.IsCompleted.Should().BeFalse();

        await _peer.SendAsync(new byte[3]);
        _peer.Shutdown(SocketShutdown.Send);

        (await reading).Should().Be(3);
        (await stream.ReadAsync(new byte[8])).Should().Be(0);
    }

    public void Dispose()
    {
        _ours.Dispose();
        _peer.Dispose();
    }

    /// <summary>Sends one byte and waits until it is available, unread, in the client socket.</summary>
    private async Task SendAsync(byte number)
    {
        await _peer.SendAsync(new[] { number });
        await Condition.EventuallyAsync(() => _ours.Available == number, "the byte has arrived");
    }
}
