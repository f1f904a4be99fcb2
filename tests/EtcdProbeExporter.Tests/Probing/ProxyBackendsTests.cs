using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Health;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Probing;

public sealed class ProxyBackendsTests
{
    [Theory]
    [InlineData(1, 1, true, true)]
    [InlineData(9, 4, true, true)]
    [InlineData(10, 1, true, false)]
    [InlineData(5, 5, false, false)]
    [InlineData(null, null, false, false)]
    public void Proxy_has_a_working_backend_until_puts_and_gets_keep_timing_out(int? puts, int? gets, bool isWorking, bool isWritable)
    {
        var endpoints = ProxyBackends.Mark([CreateProxy(puts, gets)], []);

        (endpoints[0].HasWorkingBackend, ProxyBackends.AcceptSomeWrites(endpoints, [])).Should().Be((isWorking, isWritable));
    }

    [Fact]
    public void Members_and_frozen_proxies_have_no_working_backend() => ProxyBackends.Mark(
            [CreateProxy(1, 1) with { Kind = EndpointKind.Member }, CreateProxy(1, 1) with { MemberListUnresponsiveSince = At(1) }], [])
        .Should().OnlyContain(e => !e.HasWorkingBackend);

    [Theory]
    [InlineData(1, EndpointState.Slow, false)]
    [InlineData(10, EndpointState.Unresponsive, true)]
    internal void Proxy_is_slow_while_only_some_requests_time_out(int timeouts, EndpointState state, bool isClusterFailure)
    {
        var snapshot = TestClusters.CreateSnapshot(ProxyBackends.Mark([CreateProxy(timeouts, timeouts)], []), true, FailureReason.Timeout);

        new EndpointHealthSequence().Evaluate(snapshot, At(10))[0].State.Should().Be(state);
        snapshot.GetClusterFailure(ProbeOperation.Put).HasValue.Should().Be(isClusterFailure);
    }

    private static EndpointSnapshot CreateProxy(int? putTimeouts, int? getTimeouts) => ProbeData.EndpointWith(
        ProbeData.CompletedOperation(ProbeOperation.Put, FailureReason.Timeout, 1, 4) with { TimeoutsSinceSuccess = putTimeouts },
        ProbeData.CompletedOperation(ProbeOperation.Get, FailureReason.Timeout, 1, 4) with { TimeoutsSinceSuccess = getTimeouts }) with
    {
        Kind = EndpointKind.Proxy,
    };
}
