using System.Net;
using System.Net.Sockets;

namespace EtcdProbeExporter.Tests.Etcd.Connection.Hostile;

/// <summary>Tests the raw server itself, because a hang during its disposal would block all other tests.</summary>
public sealed class RawPeerTests
{
    [Fact]
    public async Task It_ends_though_clients_still_come_and_stay()
    {
        for (var i = 0; i < 200; i++)
        {
            var peer = new RawPeer(connection => connection.ReadPreface());
            var clients = new List<Socket>();
            var coming = Task.Run(() => Come(peer.Address.Port, clients));
            await Task.Yield();

            await Task.Run(peer.Dispose).WaitAsync(TimeSpan.FromSeconds(20));

            await coming;
            clients.ForEach(c => c.Dispose());
        }
    }

    [Fact]
    public void What_its_script_throws_is_told_at_its_end()
    {
        var peer = new RawPeer(_ => throw new InvalidDataException("no such frame"));
        using var client = new Socket(SocketType.Stream, ProtocolType.Tcp);
        client.Connect(IPAddress.Loopback, peer.Address.Port);
        client.Receive(new byte[1]).Should().Be(0);

        peer.Invoking(p => p.Dispose()).Should().Throw<InvalidOperationException>().WithInnerException<InvalidDataException>();
    }

    private static void Come(int port, List<Socket> clients)
    {
        for (var i = 0; i < 20; i++)
        {
            var client = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            clients.Add(client);
            try
            {
                client.Connect(IPAddress.Loopback, port);
            }
            catch (SocketException)
            {
                return; // The server has stopped.
            }
        }
    }
}
