using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.TestSupport.Hostile;

namespace EtcdProbeExporter.Tests.Etcd.Connection.Hostile;

/// <summary>Tests the raw server itself, because a hang during its disposal would block all other tests.</summary>
public sealed class RawServerTests
{
    [Fact]
    public async Task Dispose_completes_while_clients_are_still_connecting()
    {
        for (var i = 0; i < 200; i++)
        {
            var server = new RawServer(connection => connection.ReadPreface());
            var clients = new List<Socket>();
            var connecting = Task.Run(() => ConnectClients(server.Address.Port, clients));
            await Task.Yield();

            await Task.Run(server.Dispose).WaitAsync(Condition.Deadline);

            await connecting;
            clients.ForEach(c => c.Dispose());
        }
    }

    [Fact]
    public void Script_exception_is_rethrown_on_dispose()
    {
        var server = new RawServer(_ => throw new InvalidDataException("no such frame"));
        using var client = new Socket(SocketType.Stream, ProtocolType.Tcp);
        client.Connect(IPAddress.Loopback, server.Address.Port);
        client.Receive(new byte[1]).Should().Be(0);

        server.Invoking(p => p.Dispose()).Should().Throw<InvalidOperationException>().WithInnerException<InvalidDataException>();
    }

    private static void ConnectClients(int port, List<Socket> clients)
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
