using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Probing;
using Etcdserverpb;

namespace EtcdProbeExporter.Tests.Probing;

public sealed class ProbeResultTests
{
    /// <summary>
    /// gRPC status OK is not enough. Otherwise, a web server that returns an empty message for every call would look like a healthy etcd.
    /// </summary>
    [Fact]
    public void Response_without_a_header_is_a_protocol_failure()
    {
        GrpcCallResult<PutResponse> put = new PutResponse();

        var result = ProbeResult.From(put, r => r.Header);

        result.Failure.Should().Be(FailureReason.Protocol);
        result.Detail.Should().Be("the response has no etcd response header; the server may not be etcd");
        result.Response.Should().BeNull();
    }

    [Fact]
    public void Response_with_an_empty_header_from_kine_succeeds()
    {
        GrpcCallResult<RangeResponse> get = new RangeResponse { Header = new ResponseHeader() };

        var result = ProbeResult.From(get, r => r.Header);

        result.Failure.Should().BeNull();
        result.Response.Should().Be(new ResponseMetadata(0, 0, 0, 0));
    }
}
