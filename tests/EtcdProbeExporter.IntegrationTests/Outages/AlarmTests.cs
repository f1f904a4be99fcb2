using System.Globalization;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Outages;

/// <summary>
/// Tests the NOSPACE and CORRUPT alarms. Both block all writes, and the exporter reports the member that each was raised for.
/// </summary>
public sealed class AlarmTests
{
    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Full_database_is_reported_as_no_space_until_defragmented_and_disarmed()
    {
        await using var etcd = await EtcdCluster.StartAsync(arguments: ["--quota-backend-bytes", "20971520"]);
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        await using var recorder = ScrapeRecorder.Start(exporter);
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");

        await BulkKeys.FillQuotaAsync(etcd.Members[0]);
        var during = await exporter.EventuallyAsync(s =>
                etcd.Members.All(m => s.State(m) == "no_space" && s.Failures(m, "put", "no_space") >= 1)
                && etcd.Members.All(m => s.Success(m, "get") == 1 && s.Success(m, "get_local") == 1 && s.Success(m, "status") == 1)
                && s.ClusterMetric("success", ("operation", "get")) == 1 && s.Text.Samples("etcd_probe_member_alarm").Any()
                && s.ClusterMetric("writable") == 0, "all members reject writes and serve reads");

        during.Text.Samples("etcd_probe_member_alarm").Should().NotBeEmpty().And.OnlyContain(s => s.Labels["alarm"] == "NOSPACE");
        during.Text.Samples("etcd_probe_member_alarm").Select(s => s.Labels["alarm_member_id"]).Should()
            .BeSubsetOf(during.Text.Samples("etcd_probe_member_info").Select(s => s.Labels["member_id"]));

        var withSkippedPuts = await exporter.EventuallyAsync(s =>
                etcd.Members.All(m =>
                s.Text.Value(
                    "etcd_probe_skipped_total",
                    ("etcd_endpoint", m.Endpoint),
                    ("operation", "put"),
                    ("reason", "alarm")) >= 2), "puts are skipped during the alarm");
        withSkippedPuts.ClusterFailures("get").Should().Be(
            withSkippedPuts.ClusterMetric("failures_total", ("operation", "get"), ("reason", "timeout")),
            "no read is rejected, although one can time out while the database is filled");

        await etcd.EtcdctlAsync(["compact", (await etcd.GetRevisionAsync()).ToString(CultureInfo.InvariantCulture)]);
        foreach (var member in etcd.Members)
        {
            await etcd.EtcdctlAsync(["defrag"], member.Endpoint);
        }

        await etcd.EtcdctlAsync(["alarm", "disarm"]);
        var after = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == "healthy") && s.ClusterMetric("writable") == 1
                && !s.Text.Samples("etcd_probe_member_alarm").Any(),
            "all members are healthy again, and the alarm is gone");
        after.Violations.Should().Be(0);
        recorder.SplitBrainStates.Should().Equal("none");
    }

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Corrupt_alarm_is_reported_with_its_member_until_disarmed()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        var before = await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");
        var id = before.Text.Samples("etcd_probe_member_info")
            .Single(s => s.Has(("etcd_endpoint", etcd.Members[1].Endpoint))).Labels["member_id"];

        await RaiseAlarmAsync(etcd, "CORRUPT", ulong.Parse(id, NumberStyles.HexNumber, CultureInfo.InvariantCulture));
        var during = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == "corrupt") && s.ClusterMetric("writable") == 0, "all members report the alarm");

        during.Text.Samples("etcd_probe_member_alarm").Should()
            .OnlyContain(s => s.Labels["alarm"] == "CORRUPT" && s.Labels["alarm_member_id"] == id);
        etcd.Members.Should().OnlyContain(m => during.Success(m, "get_local") == 1);

        await exporter.EventuallyAsync(
            s => s.Text.Samples("etcd_probe_cluster_cause_info").Any(c => c.Has(("cause", "data_agree"))), "the hashes match");

        await etcd.EtcdctlAsync(["alarm", "disarm"]);
        var after = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == "healthy") && s.ClusterMetric("writable") == 1, "all members are healthy again");
        (after.SplitBrain, after.Violations).Should().Be(("none", 0));
    }

    /// <summary>Raises an alarm through the JSON gateway, because etcdctl can only list and disarm alarms.</summary>
    internal static async Task RaiseAlarmAsync(EtcdCluster etcd, string alarm, ulong memberId)
    {
        using var http = new HttpClient();
        using var body = new StringContent($$"""{"action":"ACTIVATE","memberID":"{{memberId}}","alarm":"{{alarm}}"}""");
        (await http.PostAsync(new Uri($"http://{etcd.Members[0].Endpoint}/v3/maintenance/alarm"), body)).EnsureSuccessStatusCode();
    }
}
