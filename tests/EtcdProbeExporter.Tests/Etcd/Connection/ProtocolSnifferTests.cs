using System.Text;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

public sealed class ProtocolSnifferTests
{
    [Theory]
    [InlineData("000000040000000000")] // An empty SETTINGS frame
    [InlineData("00000c040000000000000300000064")]
    [InlineData("0000")]
    [InlineData("")]
    public void Settings_frame_is_accepted_as_the_start_of_http2(string hex)
    {
        ProtocolSniffer.CheckHttp2(Convert.FromHexString(hex), isClosed: false).Should().BeNull();
    }

    [Theory]
    [InlineData("000000060000000000")] // PING
    [InlineData("000000040000000001")] // SETTINGS on a nonzero stream
    [InlineData("ff0000040000000000")]
    public void Other_first_frame_is_a_protocol_failure(string hex)
    {
        ProtocolSniffer.CheckHttp2(Convert.FromHexString(hex), isClosed: false)!.Kind.Should().Be(GrpcFailureKind.Protocol);
    }

    [Theory]
    [InlineData("SSH-2.0-x\r\nmore", "received an SSH banner (\"SSH-2.0-x\")")]
    [InlineData("HTTP/1.1 400 Bad Request\r\n", "received an HTTP/1 response (\"HTTP/1.1 400 Bad Request\")")]
    [InlineData("220 mail\r\n", "received an SMTP or FTP banner (\"220 mail\")")]
    [InlineData("\u0001\u001b[31m\"", "the response starts with \"..[31m.\"")]
    public void Failure_detail_identifies_the_detected_protocol(string banner, string text)
    {
        ProtocolSniffer.CheckHttp2(Encoding.ASCII.GetBytes(banner), isClosed: false)!.Detail.Should().EndWith(text);
    }

    [Fact]
    public void Short_input_is_not_classified_until_the_connection_closes()
    {
        ProtocolSniffer.CheckHttp2("SS"u8, isClosed: false).Should().BeNull();
        ProtocolSniffer.CheckHttp2("SS"u8, isClosed: true)!.Kind.Should().Be(GrpcFailureKind.Protocol);
    }

    [Theory]
    [InlineData("15030100020246")]
    [InlineData("16030300")]
    public void Tls_is_detected_from_the_record_header(string hex)
    {
        ProtocolSniffer.CheckHttp2(Convert.FromHexString(hex), isClosed: false)!.Kind.Should().Be(GrpcFailureKind.Tls);
        ProtocolSniffer.CheckTls(Convert.FromHexString(hex)).Should().BeNull();
    }
}
