using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using Grpc.Core;

namespace EtcdProbeExporter.Tests.Etcd;

public sealed class FailureReasonsTests
{
    // These cases cover the errors of etcd's client API (api/v3rpc/rpctypes/error.go) and the raft errors that etcd does not map.
    [Theory]
    [InlineData(StatusCode.Unavailable, "etcdserver: no leader", "no_leader")]
    [InlineData(StatusCode.Unavailable, "etcdserver: leader changed", "leader_changed")]
    [InlineData(StatusCode.FailedPrecondition, "etcdserver: not leader", "other")]
    [InlineData(StatusCode.Unavailable, "etcdserver: request timed out", "timeout")]
    [InlineData(StatusCode.Unavailable, "etcdserver: request timed out, possibly due to previous leader failure", "timeout")]
    [InlineData(StatusCode.Unavailable, "etcdserver: request timed out, possibly due to connection lost", "timeout")]
    [InlineData(StatusCode.Unavailable, "etcdserver: request timed out, waiting for the applied index took too long", "timeout")]
    [InlineData(StatusCode.Unavailable, "etcdserver: server stopped", "unavailable")]
    [InlineData(StatusCode.Unavailable, "etcdserver: unhealthy cluster", "unavailable")]
    [InlineData(StatusCode.Unavailable, "etcdserver: not capable", "unavailable")]
    [InlineData(StatusCode.FailedPrecondition, "etcdserver: not capable", "unavailable")]
    [InlineData(StatusCode.Unavailable, "etcdserver: rpc not supported for learner", "learner")]
    [InlineData(StatusCode.FailedPrecondition, "etcdserver: rpc not supported for learner", "learner")]
    [InlineData(StatusCode.ResourceExhausted, "etcdserver: mvcc: database space exceeded", "no_space")]
    [InlineData(StatusCode.Unknown, "etcdserver: too many requests", "too_many_requests")]
    [InlineData(StatusCode.ResourceExhausted, "etcdserver: too many requests", "too_many_requests")]
    [InlineData(StatusCode.InvalidArgument, "etcdserver: request is too large", "other")]
    [InlineData(StatusCode.DataLoss, "etcdserver: corrupt cluster", "corrupt")]
    [InlineData(StatusCode.OutOfRange, "etcdserver: mvcc: required revision has been compacted", "other")]
    [InlineData(StatusCode.OutOfRange, "etcdserver: mvcc: required revision is a future revision", "other")]
    [InlineData(StatusCode.InvalidArgument, "etcdserver: key is not provided", "other")]
    [InlineData(StatusCode.InvalidArgument, "etcdserver: duplicate key given in txn request", "other")]
    [InlineData(StatusCode.InvalidArgument, "etcdserver: too many operations in txn request", "other")]
    [InlineData(StatusCode.InvalidArgument, "etcdserver: invalid client api version", "other")]
    [InlineData(StatusCode.PermissionDenied, "etcdserver: permission denied", "permission_denied")]
    [InlineData(StatusCode.InvalidArgument, "etcdserver: authentication failed, invalid user ID or password", "unauthenticated")]
    [InlineData(StatusCode.InvalidArgument, "etcdserver: user name is empty", "unauthenticated")]
    [InlineData(StatusCode.FailedPrecondition, "etcdserver: user name not found", "unauthenticated")]
    [InlineData(StatusCode.Unauthenticated, "etcdserver: invalid auth token", "unauthenticated")]
    [InlineData(StatusCode.InvalidArgument, "etcdserver: revision of auth store is old", "unauthenticated")]
    [InlineData(StatusCode.FailedPrecondition, "etcdserver: authentication is not enabled", "unauthenticated")]
    [InlineData(StatusCode.NotFound, "etcdserver: requested lease not found", "other")]
    [InlineData(StatusCode.FailedPrecondition, "etcdserver: lease already exists", "other")]
    [InlineData(StatusCode.OutOfRange, "etcdserver: too large lease TTL", "other")]
    [InlineData(StatusCode.NotFound, "etcdserver: member not found", "other")]
    [InlineData(StatusCode.FailedPrecondition, "etcdserver: can only promote a learner member", "other")]
    [InlineData(StatusCode.FailedPrecondition, "etcdserver: can only promote a learner member which is in sync with leader", "other")]
    [InlineData(StatusCode.FailedPrecondition, "etcdserver: cluster ID mismatch", "cluster_mismatch")]
    [InlineData(StatusCode.Cancelled, "etcdserver: request canceled", "unavailable")]
    [InlineData(StatusCode.DeadlineExceeded, "context deadline exceeded", "timeout")]
    [InlineData(StatusCode.Unknown, "raft proposal dropped", "leader_changed")]
    [InlineData(StatusCode.Unknown, "not primary", "other")]
    [InlineData(StatusCode.Unavailable, "transport is closing", "unavailable")]
    [InlineData(StatusCode.Unimplemented, "unknown service etcdserverpb.KV", "protocol")]
    [InlineData(StatusCode.Internal, "stream terminated", "protocol")]
    [InlineData(StatusCode.DataLoss, "", "corrupt")]
    internal void Etcd_error_is_classified_by_message_and_then_by_status_code(StatusCode code, string message, string reason)
    {
        FailureReasons.Classify(GrpcFailure.FromStatus(code, message)).Label().Should().Be(reason);
    }

    [Theory]
    [InlineData(GrpcFailureKind.Deadline, StatusCode.DeadlineExceeded, "timeout")]
    [InlineData(GrpcFailureKind.Dns, StatusCode.Unavailable, "dns")]
    [InlineData(GrpcFailureKind.Connect, StatusCode.Unavailable, "connect")]
    [InlineData(GrpcFailureKind.Tls, StatusCode.Unavailable, "tls")]
    [InlineData(GrpcFailureKind.ConnectionLost, StatusCode.Unavailable, "unavailable")]
    [InlineData(GrpcFailureKind.Reset, StatusCode.Unavailable, "unavailable")]
    [InlineData(GrpcFailureKind.Reset, StatusCode.Cancelled, "unavailable")]
    [InlineData(GrpcFailureKind.Reset, StatusCode.ResourceExhausted, "too_many_requests")]
    [InlineData(GrpcFailureKind.Reset, StatusCode.Internal, "protocol")]
    [InlineData(GrpcFailureKind.Protocol, StatusCode.Internal, "protocol")]
    [InlineData(GrpcFailureKind.Protocol, StatusCode.Unauthenticated, "protocol")]
    [InlineData(GrpcFailureKind.Protocol, StatusCode.Unavailable, "unavailable")]
    internal void Transport_failure_is_classified_by_kind_regardless_of_the_message(GrpcFailureKind kind, StatusCode code, string reason)
    {
        FailureReasons.Classify(new GrpcFailure(kind, code, "etcdserver: no leader")).Label().Should().Be(reason);
    }

    [Fact]
    public void Label_values_match_the_documented_set()
    {
        EnumLabels.All<FailureReason>().Select(r => r.Label()).Should().Equal(
            "timeout", "dns", "connect", "tls", "unauthenticated", "permission_denied", "no_leader", "leader_changed", "no_space",
            "corrupt",
            "learner", "too_many_requests", "unavailable", "cluster_mismatch", "protocol", "internal", "other");
    }
}
