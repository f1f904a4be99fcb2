using System.Text;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Data;
using EtcdProbeExporter.Diagnostics.Checks.Disk;
using EtcdProbeExporter.Diagnostics.Checks.LeasesAndWatches;
using EtcdProbeExporter.Diagnostics.Checks.Lifecycle;
using EtcdProbeExporter.Diagnostics.Checks.Space;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consistency;
using EtcdProbeExporter.Hosting;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Json;
using EtcdProbeExporter.Reports.Text;
using EtcdProbeExporter.Runbooks;
using EtcdProbeExporter.StatusPage;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Metrics;
using EtcdProbeExporter.Tests.Reports;
using EtcdProbeExporter.Tests.Web;
using EtcdProbeExporter.Web;
using Microsoft.AspNetCore.Http;

namespace EtcdProbeExporter.Tests.Diagnostics.Advice;

/// <summary>Crosses every action with every situation and every output.</summary>
public sealed class StepPolicyTests
{
    private const string Proposed = "PROPOSED";
    private const string Endpoint = "m3:2379";

    /// <summary>For each action, a cause that proposes it and the situations in which it is shown. The others are always shown.</summary>
    private static readonly (Cause Cause, string[] ShownIn)[] Restricted =
    [
        (ProcessCauses.Down, ["none", "member failing"]),
        (SlowDiskSearch.SlowFsyncs, ["none", "member failing", "rollback", "rollback and member failing"]),
        (QuotaFindings.DatabaseQuotaLow, ["none", "member failing"]),
        (QuotaFindings.FillingUpWithoutCompaction, ["none", "member failing"]),
        (NoSpaceCauses.SpaceAvailable, ["none", "member failing"]),
        (WatchFindings.WatchStarved, ["none"]),

        // The member's writes succeed, so the gate approves none of these.
        (ProcessCauses.ProcessHung, []),
        (StalledDiskCauses.DiskStalled, []),
        (CorruptionCauses.HashMismatchWithoutAlarm, []),
    ];

    public static TheoryData<string> Situations => ["none", "data differs", "rollback", "member failing", "rollback and member failing"];

    [Theory]
    [MemberData(nameof(Situations))]
    public async Task Every_output_shows_a_proposed_step_only_if_the_situation_allows_its_action(string situation)
    {
        var harmless = Enum.GetValues<RemediationAction>()
            .Where(action => !Situation.DataDiffers.Forbids(action))
            .Select(action => (Cause: new Cause("harmless", AlertCatalog.PeerNetworkSlow, action), ShownIn: new[] { situation }));
        var cases = Restricted.Concat(harmless).ToList();
        cases.Select(row => row.Cause.Action).Should().Contain(Enum.GetValues<RemediationAction>());

        foreach (var (cause, shownIn) in cases)
        {
            var report = Diagnose(situation, Propose(cause) with { IsFault = situation is "none" or "data differs" });
            var outputs = await RenderAsync(report, cause.Alert);

            var showing = outputs.Where(output => output.Value.Contains(Proposed, StringComparison.Ordinal)).Select(output => output.Key);
            if (shownIn.Contains(situation))
            {
                // The metrics have only the most urgent steps.
                showing.Should().Contain(outputs.Keys.Where(name => name != "metrics" || situation == "none"), $"{cause.Name} is safe");
            }
            else
            {
                showing.Should().BeEmpty($"{cause.Name} is unsafe");
            }
        }
    }

    [Theory]
    [InlineData("data differs", Situation.DataDiffers, "inconsistent data")]
    [InlineData("rollback", Situation.Rollback, "a rollback")]
    [InlineData("member failing", Situation.MemberFailing, "a failing member")]
    internal async Task Runbook_holds_back_the_same_step_as_its_alert_or_warns_if_offline(string name, Situation situation, string warning)
    {
        var report = Diagnose(name);
        foreach (var alert in AlertCatalog.All.Where(alert => situation.Forbids(alert.Action)))
        {
            ExplainedAlerts.Find(report.Diagnosis).Should().Contain((alert.Name, Endpoint));
            (await GetRunbookAsync(report, alert)).Should().Contain($"Do now {AlertDiagnosis.Create(report.Diagnosis)!.FirstStep}");
            Runbook.Find(alert.Name)!.GetFirstStep(new RunbookSubstitutions(new RunbookContext()))
                .Should().MatchRegex($"^Run etcd-probe-exporter check or|If another alert reports .*{warning}");
        }
    }

    [Fact]
    public void Alarm_of_members_whose_hashes_match_may_be_disarmed_after_a_violation() =>
        Diagnose("data differs", Propose(CorruptionCauses.CorruptAlarmWithMatchingHashes)).Diagnosis.GetStepTexts()
            .Should().Contain(Proposed);

    [Fact]
    public void Full_database_may_be_freed_after_a_rollback() =>
        Diagnose("rollback", Propose(NoSpaceCauses.OutOfSpace)).Diagnosis.GetStepTexts().Should().Contain(Proposed);

    private static Finding Propose(Cause cause) => Finding.CreateFault(cause, Endpoint, "a problem") with { StepTemplate = Proposed };

    private static ClusterReport Diagnose(string situation, params Finding[] findings)
    {
        var state = situation.EndsWith("member failing", StringComparison.Ordinal) ? TestClusters.HungLeader() : TestClusters.Healthy();
        if (situation.StartsWith("rollback", StringComparison.Ordinal))
        {
            // No member has responded since.
            state = state with { Restores = [new RecordedRestore(state.TakenAt.AddSeconds(1), new SnapshotRestore(7, 2, 300, 1))] };
        }

        if (situation == "data differs")
        {
            var violation = new ConsistencyViolation(ViolationKind.LostWrite, "a write is gone");
            state = state with { Violations = [new RecordedViolation(state.TakenAt, violation)] };
        }

        return new ClusterReport(Diagnosis.Diagnose(state, memory: null, findings));
    }

    /// <summary>Returns the text of each output. Notifications take their step from the metrics.</summary>
    private static async Task<Dictionary<string, string>> RenderAsync(ClusterReport report, Alert alert)
    {
        using var json = new MemoryStream();
        new StatusDocument([report], _ => null).Write(json);
        return new Dictionary<string, string>
        {
            ["status page"] = new StatusPageRenderer("1", "/metrics").Render([report], null, "")!,
            ["check"] = StatusTextFormatter.Format(report, useColor: false, width: 120),
            ["JSON"] = Encoding.UTF8.GetString(json.ToArray()),
            ["metrics"] = await GetMetricsAsync(report),
            ["runbook"] = await GetRunbookAsync(report, alert),
        };
    }

    private static async Task<string> GetMetricsAsync(ClusterReport report)
    {
        var metrics = TestDependencies.CreateMetrics(FeatureMetrics.Definitions, new ManualTimeProvider());
        var addresses = report.State.Endpoints.Select(endpoint => endpoint.Probes.Address).ToList();
        var instruments = new ClusterInstruments(metrics, new ClusterConfiguration { Name = "prod", Endpoints = [.. addresses] });
        addresses.ForEach(address => instruments.OnProbeEvent(address, new ProbeEvent.ProbingStarted([ProbeOperation.Put], address)));
        FeatureMetrics.Publish(instruments, report);
        metrics.Refresh();
        return await metrics.Registry.GetTextAsync();
    }

    private static async Task<string> GetRunbookAsync(ClusterReport report, Alert alert)
    {
        using var body = new MemoryStream();
        var context = new DefaultHttpContext();
        context.Request.RouteValues["name"] = alert.Name;
        context.Request.QueryString = QueryString.Create("endpoint", Endpoint);
        context.Response.Body = body;
        await new RunbookEndpoints(new FakeExporter { Report = report }, _ => null).HandleAsync(context);
        await context.Response.CompleteAsync();
        return Regex.Replace(Encoding.UTF8.GetString(body.ToArray()), @"\s+", " ");
    }
}
