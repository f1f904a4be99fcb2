using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Tests.Configuration;

public sealed class ListenAddressTests
{
    [Theory]
    [InlineData(":10379", null, 10379)]
    [InlineData("127.0.0.1:10379", "127.0.0.1", 10379)]
    [InlineData("[::1]:10379", "::1", 10379)]
    [InlineData("localhost:0", "127.0.0.1", 0)]
    [InlineData("[127.0.0.1]:10379", "127.0.0.1", 10379)] // [$(HOST_IP)]:10379
    public void Go_style_listen_address_is_parsed(string text, string? address, int port)
    {
        var (listen, error) = ListenAddress.Parse(text);

        error.Should().BeNull();
        (listen!.Address?.ToString()).Should().Be(address);
        (listen.Address is null).Should().Be(address is null);
        listen.Port.Should().Be(port);
    }

    [Theory]
    [InlineData("")]
    [InlineData("10379")]
    [InlineData(":")]
    [InlineData(":65536")]
    [InlineData("::1:10379")]
    [InlineData("example.com:10379")]
    [InlineData("1.2:10379")]
    [InlineData("127.0.0.1]:10379")]
    public void Invalid_listen_address_is_rejected(string text)
    {
        var (listen, error) = ListenAddress.Parse(text);

        listen.Should().BeNull();
        error.Should().NotBeNullOrEmpty();
    }
}
