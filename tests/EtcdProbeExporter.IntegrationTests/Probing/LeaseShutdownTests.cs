using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Probing;

/// <summary>Runs alone, because the exporter waits at most one second for its revocations when it shuts down.</summary>
[Collection(ExclusiveTests.Name)]
public sealed class LeaseShutdownTests
{
    [EtcdFact]
    public async Task Shutdown_revokes_all_leases()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd, ExporterProcess.LongTimeout);
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.Attempts(m, "lease") >= 3), "every grant has completed");
        await Condition.EventuallyAsync(
            () => LeaseTests.ListLeasesAsync(etcd), leases => leases.Count == 6, Condition.Deadline, "each endpoint has two leases");

        (await exporter.StopAsync()).Should().Be(0);

        (await LeaseTests.ListLeasesAsync(etcd)).Should().BeEmpty();
    }
}
