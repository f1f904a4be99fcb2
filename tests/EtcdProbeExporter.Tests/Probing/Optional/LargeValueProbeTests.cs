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
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(1));

        var readsBefore = member.CountRequests("Range");
        while (member.CountRequests("Range") < readsBefore + 3)
        {
            var put = probe.TryReplacePutAsync(new Tick(0, time.Now()), deadline.Token).AsTask();
            do
            {
                await Task.Delay(TimeSpan.FromMilliseconds(10), deadline.Token); // The requests use real sockets.
                time.Advance(TimeSpan.FromMilliseconds(500));
            }
            while (!put.IsCompleted);

            probe.AreDropped.Should().NotBe(true);
        }

        await deadline.CancelAsync();
    }
}
