using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Cli;

/// <summary>Tests the output of <c>check</c> during a real incident and of <c>report</c> after it.</summary>
public sealed class IncidentReportTests
{
    [EtcdFact("strace")]
    public async Task Hung_leader_disk_is_reported_with_one_cause_and_one_duration()
    {
        await using var etcd = await EtcdCluster.StartAsync(testsElections: true);
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", "500ms", "--probe.timeout", "2s"]);
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");
        var hung = await etcd.WaitForLeaderAsync();

        await using (await hung.DelayWalFsyncAsync(TimeSpan.FromMinutes(5)))
        {
            await Condition.EventuallyAsync(
                () => IncidentQueries.GetLatestAsync(exporter),
                i => i is { Cause: { Cause: "disk_hangs", Seconds: > 8 } },
                TimeSpan.FromSeconds(60),
                "the disk has been hung for 8 seconds");
            var check = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints, "--probe.timeout", "2s"]);

            Unwrap(check.Output).Should().MatchRegex(@"have failed (on all endpoints )?for at least \d+ s\.")
                .And.NotMatchRegex(@"failed (on all endpoints )?for \d");
        }

        var incident = await IncidentQueries.WaitUntilEndedAsync(exporter);
        var report = Unwrap((await ExporterProcess.RunAsync(["report", "--url", $"http://127.0.0.1:{exporter.Port}"])).Output);

        (incident.Cause.Endpoint, incident.Cause.Cause).Should().Be((hung.Endpoint, "disk_hangs"), report);
        var seconds = incident.Cost.Endpoints.Single(cost => cost.Endpoint == hung.Endpoint).NotWritableSeconds;
        report.Should().Contain($"writes through {hung.Name} failed for {Math.Round(seconds)} s", "the report has the figure of the JSON");
        incident.Timeline.Where(e => e.After == "healthy").Should().NotBeEmpty()
            .And.AllSatisfy(e => e.Text.Should().MatchRegex(" is (healthy again|still degraded)$", "a state is shorter than its fault"));
        incident.Faults.Should().NotContain(f => f.Endpoint == null && f.Text.Contains("rejoining", StringComparison.Ordinal));
    }

    private static string Unwrap(string text) => Regex.Replace(text, @"\s+", " ");
}
