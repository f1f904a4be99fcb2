using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Hosting;

namespace EtcdProbeExporter.Tests.Probing.Optional;

public sealed class LargeValueProbeTests
{
    /// <summary>Each put starts a backend commit, and a slow commit blocks the read that follows it.</summary>
    [Fact]
    public async Task Large_reads_that_wait_in_the_member_are_not_reported_as_dropped_packets()
    {
        var time = new ManualTimeProvider();
        await using var member = await FakeEtcdMember.StartAsync(1);
        var configuration = ClusterConfiguration.Default with { Probe = new ProbeConfiguration { LargeValueEvery = 1 } };
        using var endpoint =
            TestDependencies.CreateEndpointContext(TestDependencies.CreateClusterContext(configuration, time), member.Address);
        await endpoint.Connection.UseAsync(client => endpoint.Requests.SendReadsAsync(client, CancellationToken.None));
        var probe = new LargeValueProbe(endpoint);
        member.IsReadBlocked = static _ => true;
        var readsBefore = member.CountRequests("Range");
        var pingsBefore = member.CountRequests("MemberList");

        var attempt = probe.TryReplacePutAsync(new Tick(0, time.Now()), CancellationToken.None).AsTask();
        await Condition.EventuallyAsync(() => member.CountRequests("Range") > readsBefore, "the member has received the large read");
        await time.FireTimersUntilAsync(configuration.Probe.Timeout, () => attempt.IsCompleted, "the large read times out");

        (await attempt)!.Value.Succeeded.Should().BeTrue();
        member.CountRequests("MemberList").Should().Be(pingsBefore + 2, "both connections are checked after the timeout");
        probe.AreDropped.Should().BeNull("a timeout on a responsive connection is inconclusive");

        member.IsReadBlocked = static _ => false;
        time.Advance(TimeSpan.FromMinutes(1));
        await probe.TryReplacePutAsync(new Tick(0, time.Now()), CancellationToken.None);

        probe.AreDropped.Should().BeFalse();
    }
}
