using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Common;
using Grpc.Core;

namespace EtcdProbeExporter.Tests.Probes;

public sealed class UnsupportedOperationsTests
{
    private static ProbeResult Served => new();
    private static readonly ProbeResult Refused = ProbeResult.From(GrpcFailure.Answered(StatusCode.Unknown, "put is not supported"));
    private static readonly ConnectAttempt Opened = new(null, null, null, null, null);

    private readonly ServerRecognition _server = new(static (_, _) => { });

    /// <summary>The last three messages come from kine releases.</summary>
    [Theory]
    [InlineData(StatusCode.Unimplemented, "unknown service etcdserverpb.KV", "unknown service etcdserverpb.KV")]
    [InlineData(StatusCode.Unknown, "etcdserver: no leader", null)]
    [InlineData(StatusCode.Unknown, "put is not supported", "put is not supported")]
    [InlineData(StatusCode.Unknown, "unsupported transaction: compare:<key:\"k\" > ", "unsupported transaction")]
    [InlineData(
        StatusCode.InvalidArgument,
        "etcdserver: unsupported operations in txn request",
        "etcdserver: unsupported operations in txn request")]
    public void It_is_recognised_by_what_the_server_says(StatusCode code, string text, string? expected)
    {
        EtcdErrors.UnsupportedBy(GrpcFailure.Answered(code, text)).Should().Be(expected);
        EtcdErrors.UnsupportedBy(GrpcFailure.Protocol(code, text)).Should().BeNull("a protocol error is not a gRPC response");
    }

    [Fact]
    public void What_is_not_there_is_asked_for_once_on_every_new_connection()
    {
        var operations = Operations();

        operations.Heard(ProbeOperation.Put, Refused).IsUnsupported.Should().BeTrue();
        (operations.Has(ProbeOperation.Put), operations.IsDue(ProbeOperation.Put)).Should().Be((false, false));
        operations.IsDue(ProbeOperation.Get).Should().BeTrue();

        operations.Connected(Opened with { FailedPhase = ConnectPhase.Connect });
        operations.IsDue(ProbeOperation.Put).Should().BeFalse();
        operations.Connected(Opened);
        (operations.Has(ProbeOperation.Put), operations.IsDue(ProbeOperation.Put)).Should().Be((false, true));

        operations.Heard(ProbeOperation.Put, Refused);
        operations.IsDue(ProbeOperation.Put).Should().BeFalse();

        operations.Connected(Opened);
        operations.Heard(ProbeOperation.Put, Served);
        operations.Has(ProbeOperation.Put).Should().BeTrue("the server was upgraded");
        operations.All.Should().BeEmpty();
    }

    [Fact]
    public void A_server_that_has_nothing_of_etcd_fails()
    {
        var operations = Operations();

        operations.Heard(ProbeOperation.Get, Refused).IsUnsupported.Should().BeFalse();
        operations.Has(ProbeOperation.Get).Should().BeTrue();

        _server.Answered(1, 0);
        operations.Heard(ProbeOperation.Get, Refused).IsUnsupported.Should().BeTrue();
        operations.Has(ProbeOperation.Get).Should().BeFalse();
    }

    private UnsupportedOperations Operations() =>
        new("e:1", TestParts.Context(new ClusterConfiguration { Name = "c", Endpoints = [] }), _server);
}
