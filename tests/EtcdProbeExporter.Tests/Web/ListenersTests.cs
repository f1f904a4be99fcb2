using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Tests.Web;

public sealed class ListenersTests
{
    [Fact]
    public void An_address_that_cannot_be_listened_on_is_named_with_the_cause()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();

        Objection(new IPEndPoint(IPAddress.Parse("192.0.2.1"), 10379)).Should() // No host has this address (RFC 5737).
            .Be("192.0.2.1:10379: address is not assigned to any interface on this host");
        Objection((IPEndPoint)other.LocalEndpoint).Should()
            .Be($"{other.LocalEndpoint}: address already in use by another process");
    }

    private static string Objection(IPEndPoint address)
    {
        var bind = () => Listeners.Bind(address);
        return bind.Should().Throw<IOException>().Which.Message;
    }
}
