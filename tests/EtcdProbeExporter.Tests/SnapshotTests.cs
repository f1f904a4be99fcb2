using System.Text;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.FaultInjection.Recorder.Diagnoses;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Hosting;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Json;
using EtcdProbeExporter.Reports.Text;
using EtcdProbeExporter.StatusPage;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Diagnostics.Scorecard;
using EtcdProbeExporter.Tests.Health;
using EtcdProbeExporter.Tests.Metrics;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests;

/// <summary>
/// Runs fixed scenarios from evaluation to rendering and compares each output format byte for byte with the files in <c>Snapshots</c>. A
/// refactoring must not change these files. <c>./eng/generate.sh --snapshots</c> updates them.
/// </summary>
[Trait("Snapshot", "yes")]
public sealed class SnapshotTests
{
    private static readonly string[] Faults =
        ["log", "apply", "defrag", "database", "disk", "backend", "process", "watch", "reads", "slow", "now and then", "once", "unclear"];

    private static readonly string[] Recordings =
    [
        "two-members-killed", "freeze", "leader-disk-hangs", "peer-partition", "client-partition", "lease-renewals-dropped",
        "quota-exceeded", "corrupt-alarm", "auth-enabled", "member-removed", "learner-added-and-promoted", "restored-from-a-snapshot",
        "all-disks-slow", "very-slow-disks", "leader-starved-of-cpu", "degraded-by-peer-delay", "degraded-by-read-load",
        "degraded-by-repeated-elections", "slow-disk-without-metrics", "distant-member-becomes-leader",
    ];

    [Fact]
    public async Task Output_for_a_hung_WAL_matches_the_snapshots()
    {
        var (report, metrics, _) = Simulate("log", durationSeconds: 40);
        metrics.Refresh();
        var series = (await metrics.Registry.GetTextAsync()).Split('\n')
            .Where(line => line.Contains("etcd_cluster=", StringComparison.Ordinal))
            .Where(line => !line.Contains("etcd_endpoint=\"m3", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal);
        using var json = new MemoryStream();
        new StatusDocument([report], r => OpenIncidentDocument.FromIncident(r.Incident)).Write(json);

        SnapshotFile.ShouldBe("metrics.txt", string.Join('\n', series) + "\n");
        SnapshotFile.ShouldBe("status.json", Encoding.UTF8.GetString(json.ToArray()) + "\n");
        SnapshotFile.ShouldBe("check.txt", StatusTextFormatter.Format(report, useColor: false, width: 120));
        SnapshotFile.ShouldBe("page.html", RenderPage(report));
    }

    [Fact]
    public void Timeline_of_each_fault_matches_the_snapshot()
    {
        var text = new StringBuilder();
        foreach (var fault in Faults)
        {
            var (report, _, history) = Simulate(fault, durationSeconds: 115);
            text.Append("# ").AppendLine(fault)
                .AppendJoin("", history.Events.Select(timelineEvent => $"{timelineEvent.At:mm:ss} {timelineEvent.Text}\n"))
                .AppendLine(IncidentReportFormatter.FormatText(report.Incidents, report.TakenAt, int.MaxValue));
        }

        SnapshotFile.ShouldBe("timelines.txt", text.ToString());
    }

    [Fact]
    public void Final_diagnosis_of_each_recording_matches_the_snapshot()
    {
        var text = new StringBuilder();
        foreach (var name in Recordings)
        {
            var replay = new Replay(InputRecording.Load(name), scrapeInterval: null);
            var report = replay.Last;
            string[] lines =
            [
                $"# {name}",
                $"headline: {report.Headline}",
                $"alert: {AlertDiagnosis.Format(report.Diagnosis)}",
                $"step: {report.Diagnosis.FirstStep?.Text}",
                .. report.Diagnosis.Findings.Select(finding => $"finding: {finding.Text}"),
                .. replay.Events.DistinctBy(entry => entry.Kind).Select(entry => $"event: {entry.Text}"),
            ];
            text.AppendJoin('\n', lines.Select(line => line.TrimEnd())).Append("\n\n");
        }

        SnapshotFile.ShouldBe("diagnoses.txt", text.ToString());
    }

    private static string RenderPage(ClusterReport report)
    {
        var page = new StatusPageRenderer("1", "/metrics").Render([report], null, "")!;
        return page[page.IndexOf("<main", StringComparison.Ordinal)..page.IndexOf("<footer>", StringComparison.Ordinal)];
    }

    /// <summary>Simulates three members. The first one has the fault from second 20 to second 50.</summary>
    private static (ClusterReport Report, MetricsCollector Metrics, IncidentRecorder History) Simulate(string fault, int durationSeconds)
    {
        SimulatedEndpoint[] members = [new(1, fault, 20, 50), new(2, "", 0, 0), new(3, "", 0, 0)];
        var time = new ManualTimeProvider();
        var evaluator = new ClusterEvaluator(TimeSpan.FromSeconds(4));
        var history = new IncidentRecorder("prod", time, _ => { });
        var diagnoser = new ClusterDiagnoser();
        var configuration = ClusterConfiguration.Default with { Probe = new() { Interval = TimeSpan.FromSeconds(1) } };
        diagnoser.Configure(configuration);
        history.Start(configuration);
        var metrics = TestDependencies.CreateMetrics(FeatureMetrics.Definitions, time);
        EndpointAddress[] addresses = [.. members.Select(member => member.Snapshot(0).Address)];
        var instruments = new ClusterInstruments(metrics, new ClusterConfiguration { Name = "prod", Endpoints = addresses });
        Array.ForEach(
            addresses, address => instruments.OnProbeEvent(address, new ProbeEvent.ProbingStarted([ProbeOperation.Put], address)));
        ClusterReport? report = null;
        for (var now = 0; now < durationSeconds; now++)
        {
            time.Advance(TimeSpan.FromSeconds(1));
            Array.ForEach(members, member => member.Step(now));
            var probes = TestClusters.CreateSnapshot([.. members.Select(member => member.Snapshot(now + 0.1))]) with
            {
                TakenAtUtc = TestClusters.Now.AddSeconds(now),
                TakenAt = At(now + 0.1),
            };
            var diagnosis = diagnoser.Diagnose(evaluator.Evaluate(probes, probes.TakenAt));
            history.Record(diagnosis);
            report = ClusterReport.Create(diagnosis, history);
            FeatureMetrics.Publish(instruments, report);
            foreach (var (member, endpoint) in members.Zip(probes.Endpoints))
            {
                instruments.OnProbeEvent(
                    endpoint.Address, new ProbeEvent.Finished(endpoint.FindOperation(ProbeOperation.Put)!.Last!.Value));
                if (now % 2 == 0 && report.State.FindEndpoint(member.Label)!.Traits.HasStallLocation)
                {
                    member.SampleMetrics(now + 0.5);
                }
            }
        }

        return (report!, metrics, history);
    }
}
