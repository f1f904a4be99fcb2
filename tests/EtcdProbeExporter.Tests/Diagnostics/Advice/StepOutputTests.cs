using System.Net;
using System.Reflection;
using System.Text;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Model;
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
using Markdig.Syntax;
using Microsoft.AspNetCore.Http;

namespace EtcdProbeExporter.Tests.Diagnostics.Advice;

/// <summary>A step describes and points. Only the runbook's section that it names changes a member or data.</summary>
public sealed class StepOutputTests
{
    private const string Endpoint = "m3:2379";

    private static IEnumerable<RuleFiles.Rule> Alerts => RuleFiles.Alerts.Concat(RuleFiles.MinimalAlerts);

    /// <summary>The steps of the causes, and the constants from which the checks build theirs.</summary>
    private static IEnumerable<string> Templates =>
    [
        .. CauseDefinitionTests.Definitions.Select(cause => cause.StepTemplate),
        .. from type in typeof(Diagnosis).Assembly.GetTypes()
           where type.Namespace?.StartsWith(typeof(Diagnosis).Namespace!, StringComparison.Ordinal) == true
           from constant in type.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)
           where constant.IsLiteral && constant.FieldType == typeof(string)
           select (string)constant.GetRawConstantValue()!,
    ];

    [Fact]
    public async Task No_step_in_any_output_orders_a_change_to_a_member_or_to_data()
    {
        List<string> steps = [.. Templates.Select(SectionReference.Expand), .. Alerts.Select(alert => alert.Step)];
        foreach (var cause in CauseDefinitionTests.Definitions)
        {
            var report = Diagnose(cause);
            var step = report.Diagnosis.FirstStep!;
            var outputs = await RenderAsync(report);

            outputs.Where(output => !output.Value.Contains(step.Text, StringComparison.Ordinal)).Select(output => output.Key).Should()
                .BeEmpty($"every output shows the step for {cause.Name}: {step.Text}");
            new FirstStepDocument(step).Verb.Should().NotMatchRegex("start|stop|replace", cause.Name);
            steps.Add(step.Text);
        }

        string.Join('\n', steps.SelectMany(StepOrders.Find).Distinct()).Should().BeEmpty();
    }

    [Theory]
    [InlineData("Start member m2 on node n2 unless it must stay stopped.")]
    [InlineData("Repair the disk of node n2, then start member m2.")]
    [InlineData("Bring each unavailable member back.")]
    [InlineData("If it was an accident, add the member again.")]
    [InlineData("Do not wait, and restart member m2.")]
    [InlineData("Free database space: compact the history.")]
    [InlineData("Follow \"Defragment\" in the runbook DatabaseSpace. Then disarm the alarm.")]
    public void Order_is_recognized(string step) => StepOrders.Find(step).Should().ContainSingle();

    [Fact]
    public void Every_section_that_a_step_names_exists() => Templates.Select(SectionReference.Expand)
        .Concat(Alerts.Select(alert => alert.Step)).SelectMany(FindNamedSections).Distinct().Should().HaveCountGreaterThan(10)
        .And.AllSatisfy(named => FindAnchor(named.Page, named.Heading).Should().NotBeNull($"a step names {named}"));

    [Fact]
    public async Task Status_page_and_served_runbook_link_to_the_section_that_the_step_names()
    {
        var causes = CauseDefinitionTests.Definitions.Where(cause => SectionReference.Find(cause.StepTemplate) is not null).ToList();
        causes.Should().HaveCountGreaterThan(20);
        foreach (var cause in causes)
        {
            var report = Diagnose(cause);
            var (page, heading) = FindNamedSections(report.Diagnosis.FirstStep!.Text).First();
            var link = $@"href=""(runbooks/)?{page}\?[^""#]*#{FindAnchor(page, heading)}""";
            var outputs = await RenderAsync(report);

            outputs.Where(output => Regex.IsMatch(output.Value, link)).Select(output => output.Key).Should()
                .Equal(["status page", "runbook"], $"they link to {page}: {heading} for {cause.Name}");
        }
    }

    /// <summary>An alert's runbook_url leads to the page of that alert, which has no diagnosis while the exporter is down.</summary>
    [Fact]
    public void Runbook_of_an_alert_has_or_links_to_the_section_that_its_own_step_names()
    {
        var elsewhere =
            from alert in Alerts
            from named in FindNamedSections(alert.Step).Take(1)
            where named.Page != alert.Alert
            select (alert.Alert, Link: $"({named.Page}.md#{FindAnchor(named.Page, named.Heading)})");

        elsewhere.Should().NotBeEmpty().And.AllSatisfy(own => ShippedFiles.FindRunbook(own.Alert).Should().Contain(own.Link, own.Alert));
    }

    private static IEnumerable<(string Page, string Heading)> FindNamedSections(string step) =>
        from match in Regex.Matches(step, @"(?:""(?<heading>[^""]+)""(?: and)? )+in the runbook (?<page>\w+)")
        from heading in match.Groups["heading"].Captures
        select (match.Groups["page"].Value, heading.Value);

    private static string? FindAnchor(string page, string heading) =>
        Runbook.Find(page)?.Blocks.OfType<HeadingBlock>().FirstOrDefault(block => block.Inline.GetText() == heading)?.GetAnchor();

    private static ClusterReport Diagnose(Cause cause)
    {
        var finding = Finding.Create(cause with { NoticePeriod = TimeSpan.Zero }, Endpoint, "a problem");
        return new ClusterReport(Diagnosis.Diagnose(TestClusters.Healthy(), memory: null, finding));
    }

    /// <summary>Returns the text of each output. Dashboards take their step from the metrics.</summary>
    private static async Task<Dictionary<string, string>> RenderAsync(ClusterReport report)
    {
        using var json = new MemoryStream();
        new StatusDocument([report], _ => null).Write(json);
        return new Dictionary<string, string>
        {
            ["status page"] = WebUtility.HtmlDecode(new StatusPageRenderer("1", "/metrics").Render([report], null, "")!),
            ["check"] = Regex.Replace(StatusTextFormatter.Format(report, useColor: false, width: 120), @"\s+", " "),
            ["JSON"] = Regex.Unescape(Encoding.UTF8.GetString(json.ToArray())),
            ["metrics"] = Regex.Unescape(await GetMetricsAsync(report)),
            ["runbook"] = WebUtility.HtmlDecode(await GetRunbookAsync(report, report.Diagnosis.MostUrgent!.Alert)),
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
        context.Request.Headers.Accept = "text/html";
        context.Response.Body = body;
        await new RunbookEndpoints(new FakeExporter { Report = report }, _ => null).HandleAsync(context);
        await context.Response.CompleteAsync();
        return Regex.Replace(Encoding.UTF8.GetString(body.ToArray()), @"\s+", " ");
    }
}
