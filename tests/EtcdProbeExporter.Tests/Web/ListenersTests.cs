using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Tests.Web;

public sealed class ListenersTests
{
    [Fact]
    public void Bind_failure_names_the_address_and_the_cause()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();

        GetBindError(new IPEndPoint(IPAddress.Parse("192.0.2.1"), 10379)).Should() // No host has this address (RFC 5737).
            .Be("192.0.2.1:10379: address is not assigned to any interface on this host");
        GetBindError((IPEndPoint)other.LocalEndpoint).Should()
            .Be($"{other.LocalEndpoint}: address already in use by another process");
    }

    private static string GetBindError(IPEndPoint address)
    {
        var bind = () => Listeners.Bind(address);
        return bind.Should().Throw<IOException>().Which.Message;
    }
}
