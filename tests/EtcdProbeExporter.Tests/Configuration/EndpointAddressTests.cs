using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Tests.Configuration;

public sealed class EndpointAddressTests
{
    [Theory]
    [InlineData("unix:2379", "http://unix:2379")]
    [InlineData("etcd-1", "http://etcd-1:2379")]
    [InlineData("etcd_1:2380", "http://etcd_1:2380")]
    [InlineData("ETCD.Example.COM:2379", "http://etcd.example.com:2379")]
    [InlineData("HTTPS://Etcd:1", "https://etcd:1")]
    [InlineData("http://10.0.0.1:65535/", "http://10.0.0.1:65535")]
    [InlineData("https://10.0.0.1", "https://10.0.0.1:2379")]
    [InlineData("[::1]", "http://[::1]:2379")]
    [InlineData("https://[2001:DB8:0:0::1]:2379", "https://[2001:db8::1]:2379")]
    [InlineData("MÜNCHEN.example:2379", "http://xn--mnchen-3ya.example:2379")]
    [InlineData("https://[10.0.0.1]:2379", "https://10.0.0.1:2379")] // https://[$(HOST_IP)]:2379 on a node with IPv4
    [InlineData("[etcd-1]", "http://etcd-1:2379")]
    [InlineData("::1", "http://[::1]:2379")]
    [InlineData("https://fd00::a", "https://[fd00::a]:2379")]
    [InlineData("2001:db8:0:0:0:0:0:1:2380", "http://[2001:db8::1]:2380")]
    [InlineData("::ffff:10.0.0.1:2380", "http://[::ffff:10.0.0.1]:2380")]
    [InlineData("[fe80::1%eth0]:2379", "http://[fe80::1%eth0]:2379")]
    [InlineData("https://[fe80::1%25eth0]:2379", "https://[fe80::1%eth0]:2379")]
    public void Valid_address_is_normalized(string text, string canonical)
    {
        var (address, error) = EndpointAddress.Parse(text, tlsByDefault: false);

        error.Should().BeNull();

        address!.ToString().Should().Be(canonical);
        address.Label.Should().Be(canonical[(canonical.IndexOf("//", StringComparison.Ordinal) + 2)..]);
        address.Uri.Port.Should().Be(address.Port);
        var reparsed = EndpointAddress.Parse(address.ToString(), tlsByDefault: false).Address;
        reparsed.Should().Be(address);
    }

    [Theory]
    [InlineData("etcd:2379", true)]
    [InlineData("http://etcd:2379", false)]
    [InlineData("https://etcd:2379", true)]
    public void Tls_default_applies_only_to_addresses_without_a_scheme(string text, bool isTls)
    {
        var address = EndpointAddress.Parse(text, tlsByDefault: true).Address;

        address!.IsTls.Should().Be(isTls);
    }

    [Theory]
    [InlineData("", "the host is missing")]
    [InlineData("http://", "the host is missing")]
    [InlineData(":2379", "the host is missing")]
    [InlineData("ftp://etcd", "unsupported scheme; use http://, https://, unix:// or unixs://")]
    [InlineData("unix://", "expected the path of a socket, as in unix:///run/etcd.sock")]
    [InlineData("unixs:///run/", "expected the path of a socket, as in unix:///run/etcd.sock")]
    [InlineData("unix:///run/a b", "an endpoint must not contain whitespace")]
    [InlineData("unix://root:secret@etcd:2379", "an endpoint must not contain credentials; use --user or auth.username")]
    [InlineData("http://etcd:2379/v3", "an endpoint must not contain a path or query")]
    [InlineData("http://etcd:2379?x=1", "an endpoint must not contain a path or query")]
    [InlineData("http://root:secret@etcd:2379", "an endpoint must not contain credentials; use --user or auth.username")]
    [InlineData("etcd:0", "the port must be a number from 1 to 65535")]
    [InlineData("etcd:65536", "the port must be a number from 1 to 65535")]
    [InlineData("etcd:", "the port must be a number from 1 to 65535")]
    [InlineData("etcd:+1", "the port must be a number from 1 to 65535")]
    [InlineData("fd00::1:2379", "ambiguous IPv6 address; use [fd00::1]:2379, or [fd00::1:2379]:2379 if it has no port")]
    [InlineData("https://::1:80", "ambiguous IPv6 address; use [::1]:80, or [::1:80]:2379 if it has no port")]
    [InlineData("a:1:2", "expected host:port, or an IPv6 address in brackets such as [::1]:2379")]
    [InlineData("[::1", "invalid address in brackets; expected a form such as [::1]:2379")]
    [InlineData("[]:2379", "invalid address in brackets; expected a form such as [::1]:2379")]
    [InlineData("[::1]2379", "expected a colon between the closing bracket and the port, as in [::1]:2379")]
    [InlineData("[::1/64]:2379", "an endpoint must not contain a path or query")]
    [InlineData("[fe80::1%]:2379", "invalid address in brackets; expected a form such as [::1]:2379")]
    [InlineData("10.1:2379", "invalid host name or IP address")]
    [InlineData("300.0.0.1:2379", "invalid host name or IP address")]
    [InlineData("a..b:2379", "invalid host name or IP address")]
    [InlineData("a b:2379", "an endpoint must not contain whitespace")]
    public void Invalid_address_is_rejected_with_a_reason(string text, string reason)
    {
        var (address, error) = EndpointAddress.Parse(text, tlsByDefault: false);

        address.Should().BeNull();
        error.Should().Be(reason);
    }
}
