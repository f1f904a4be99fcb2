using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consistency;
using EtcdProbeExporter.Tests.Incidents;
using EtcdProbeExporter.Tests.Reports;
using EtcdProbeExporter.Tests.Web;
using EtcdProbeExporter.Web;
using Microsoft.AspNetCore.Http;

namespace EtcdProbeExporter.Tests.Runbooks;

/// <summary>Tests what the served runbooks say about the cluster's current state, and which member they fill in.</summary>
public sealed class ServedRunbookTests
{
    private const string Unfilled = "MEMBER_NAME";

    private static ClusterState DeadMember => TestIncidentRecorder.CreateCluster(leader: 1, 3);

    private static ClusterState LostQuorum => TestIncidentRecorder.CreateCluster(leader: 0, 2, 3);

    [Theory]
    [InlineData("m3:2379", "m3")]
    [InlineData("m1:2379", Unfilled)]
    public async Task Only_the_member_that_is_down_is_filled_in_for_a_replacement(string endpoint, string expected) =>
        await AssertMemberToReplaceAsync(DeadMember, endpoint, expected);

    [Theory]
    [InlineData("m2:2379", "m2")]
    [InlineData("m1:2379", Unfilled)]
    public async Task Only_the_member_whose_data_differs_is_filled_in_for_a_replacement(string endpoint, string expected)
    {
        var state = TestClusters.Healthy() with { HashComparison = new HashComparisonResult(3, ["m2:2379"], AllMatch: false) };

        await AssertMemberToReplaceAsync(state, endpoint, expected);
    }

    [Theory]
    [InlineData("m1:2379")]
    [InlineData("m2:2379")]
    public async Task No_member_is_filled_in_for_a_replacement_during_a_lost_quorum(string endpoint) =>
        await AssertMemberToReplaceAsync(LostQuorum, endpoint, Unfilled);

    [Fact]
    public async Task Member_with_a_hung_disk_is_not_filled_in_for_a_replacement() =>
        await AssertMemberToReplaceAsync(TestClusters.HungLeader(), "m1:2379", Unfilled);

    [Fact]
    public async Task Survivor_of_a_lost_quorum_is_not_told_that_the_others_have_a_leader()
    {
        var page = await GetAsync(LostQuorum, "EtcdEndpointNoLeader", "m1:2379", "text/html");

        page.Should().NotContainAny("The other members have a leader", "The rest of the cluster works")
            .And.Contain("href=\"EtcdQuorumLost?");
    }

    [Theory]
    [InlineData("Platforms", "text/html")]
    [InlineData("Platforms", "text/plain")]
    [InlineData("Platforms.md", "text/plain")]
    [InlineData("EtcdAlarmNoSpace", "text/html")]
    public async Task Page_has_the_diagnosis_whichever_alert_and_endpoint_it_is_for(string name, string type)
    {
        (await GetAsync(DeadMember, name, "m1:2379", type)).Should().MatchRegex(@"Diagnosis at 03:\d\d:\d\d UTC: [^<]*m3[^<]* is down");
        (await GetAsync(TestClusters.Healthy(), name, "m1:2379", type)).Should()
            .Contain(" UTC: The probes show no problem.").And.NotContainAny("Do now", "still firing");
    }

    [Theory]
    [InlineData("EtcdNoLeader")]
    [InlineData("EtcdCertificateExpiring")]
    [InlineData("Platforms")]
    public async Task Every_page_for_the_survivor_of_a_lost_quorum_has_the_first_step_of_the_cluster(string name)
    {
        var step = TestClusters.CreateReport(LostQuorum).Diagnosis.FirstStep!;

        (await GetAsync(LostQuorum, name, "m1:2379", "text/html")).Should().Contain($"<h2>Do now</h2>\n<p>{step.Text}</p>")
            .And.Contain($"endpoint={Uri.EscapeDataString(step.Endpoint!)}#start-a-member");
    }

    /// <summary>After a split brain, the reader takes a snapshot of each member with this block.</summary>
    [Fact]
    public async Task Member_of_a_snapshot_is_not_filled_in() =>
        (await GetAsync(TestClusters.Healthy(), "EtcdBackupOld", "m1:2379", "text/plain")).Should().Contain("export ONE=MEMBER_URL");

    [Fact]
    public async Task Runbook_of_an_alert_without_an_endpoint_leaves_nothing_to_fill_in() =>
        (await GetAsync(TestClusters.Healthy(), "EtcdClientRequestsFailing", "", "text/plain")).Should().NotContain("# export");

    private static async Task AssertMemberToReplaceAsync(ClusterState state, string endpoint, string expected)
    {
        foreach (var name in new[] { "MemberWillNotStart", "StatefulSet" })
        {
            var page = await GetAsync(state, name, endpoint, "text/html");

            Regex.Match(page, @"export MEMBER=(\w+)").Groups[1].Value.Should().Be(expected, name);
        }
    }

    private static async Task<string> GetAsync(ClusterState state, string name, string endpoint, string type)
    {
        using var body = new MemoryStream();
        var context = new DefaultHttpContext();
        context.Request.RouteValues["name"] = name;
        context.Request.QueryString = QueryString.Create("endpoint", endpoint);
        context.Request.Headers.Accept = type;
        context.Response.Body = body;
        await new RunbookEndpoints(new FakeExporter { Report = TestClusters.CreateReport(state) }, _ => null).HandleAsync(context);
        await context.Response.CompleteAsync();
        return WebUtility.HtmlDecode(Encoding.UTF8.GetString(body.ToArray()));
    }
}
