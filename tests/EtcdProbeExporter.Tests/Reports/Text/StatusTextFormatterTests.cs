using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Stalls;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Reports.Text;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Incidents;

namespace EtcdProbeExporter.Tests.Reports.Text;

public sealed class StatusTextFormatterTests
{
    [Fact]
    [Trait("Snapshot", "yes")]
    public void Hung_leader_matches_the_snapshot() => SnapshotFile.ShouldBe(
        "check-hung-leader.txt", StatusTextFormatter.Format(TestClusters.CreateReport(TestClusters.HungLeader()), useColor: false));

    [Theory]
    [InlineData(1, "prod (saw only 1 of 3 voting members): writable", "No problems found on the probed members. Another may be down.")]
    [InlineData(3, "prod: writable", "No problems found.")]
    public void First_line_counts_the_members_if_the_view_is_partial(int endpoints, string firstLine, string result)
    {
        var state = TestClusters.CreateState([.. TestClusters.Healthy().Probes.Endpoints.Take(endpoints)]) with { IsSingleCheck = true };

        StatusTextFormatter.Format(TestClusters.CreateReport(state), useColor: false).Should().StartWith(firstLine)
            .And.Contain($"\n{result}\n");
    }

    [Fact]
    public void First_line_counts_the_members_if_the_member_list_is_unknown()
    {
        var state = TestClusters.CreateState([TestClusters.Healthy().Probes.Endpoints[0] with { Members = null }]);

        StatusTextFormatter.Format(TestClusters.CreateReport(state), useColor: false).Should()
            .StartWith("prod (saw 1 of an unknown number of members): ");
    }

    /// <summary>
    /// Two of three members appear stalled while writes succeed. Neither must be stopped, so the first step is read-only.
    /// </summary>
    [Fact]
    public void First_step_that_protects_quorum_links_to_the_runbook_of_its_finding()
    {
        var state = TestClusters.CreateReport(TestClusters.CreateState(
            TestClusters.Healthy().Probes.Endpoints,
            stateOverrides: [(2, EndpointState.WriteStalled, StallLocation.Wal), (3, EndpointState.WriteStalled, StallLocation.Wal)]));

        state.Diagnosis.FirstStep!.Action.Should().Be(RemediationAction.Investigate);
        StatusTextFormatter.Format(state, useColor: false).Should()
            .Contain("runbook: etcd-probe-exporter runbook EtcdEndpointWriteStalled");
    }

    /// <summary>Puts are rarely attempted during an alarm, so the last result is an outdated success.</summary>
    [Fact]
    public void Put_column_shows_rejected_during_an_alarm() =>
        EndpointTable.CreateProbeTable(Diagnosis.Diagnose(TestClusters.CreateState(
            [TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1))], stateOverrides: (1, EndpointState.NoSpace, null))))
            .Rows[0][3].Should().Be(new TableCell("rejected", Severity.Critical));

    [Fact]
    public void Colored_output_differs_only_by_escape_sequences()
    {
        var status = TestClusters.CreateReport(TestClusters.HungLeader());
        var plain = StatusTextFormatter.Format(status, useColor: false);
        var colored = StatusTextFormatter.Format(status, useColor: true);

        colored.Should().Contain("\e[31mwrite_stalled\e[0m");
        System.Text.RegularExpressions.Regex.Replace(colored, "\e\\[[0-9]+m", "").Should().Be(plain);
        plain.Should().NotContain("\e");
    }

    [Fact]
    public void State_has_the_color_of_its_alert_severity()
    {
        var text = StatusTextFormatter.Format(TestClusters.CreateReport(TestIncidentRecorder.CreateCluster(leader: 2, 1)), useColor: true);

        text.Should().Contain("\e[33munreachable\e[0m").And.Contain("\e[33mWARNING \e[0m  m1:2379");
    }

    [Theory]
    [InlineData("10.90.4.97:2379")]
    [InlineData("[2001:db8:85a3:1234:5678:8a2e:370:7334]:2379")]
    [InlineData("etcd-0.etcd-headless.a-namespace-with-a-long-name.svc.cluster.example.com:2379")]
    public void Tables_fit_80_columns_with_long_addresses(string address)
    {
        var state = TestClusters.HungLeader();
        state = state with { Endpoints = [.. state.Endpoints.Select(e => e with { Probes = WithRealisticValues(e.Probes, address) })] };

        var text = StatusTextFormatter.Format(TestClusters.CreateReport(state), useColor: false);
        var tables = text[text.IndexOf("ENDPOINT", StringComparison.Ordinal)..];

        tables.Split('\n').Should().OnlyContain(line => line.Length <= 80);
        tables.Should().Contain(" write_stalled ").And.Contain("2.1 GB").And.Contain("ffffffffffffffff").And.Contain("123456789")
            .And.Contain("memberID:1 alarm:NOSPACE");
        string.Concat(tables.Split('\n').Select(line => line.Split(' ')[0])).Should().Contain(address, "addresses are not truncated");
    }

    private static EndpointSnapshot WithRealisticValues(EndpointSnapshot endpoint, string address)
    {
        var parsedAddress = EndpointAddress.Parse(address, false).Address;
        var status = endpoint.Status! with
        {
            MemberId = ulong.MaxValue,
            RaftIndex = 123_456_789,
            RaftAppliedIndex = 123_456_789,
            DbSize = 2_100_000_000,
            Term = 12083,
            Errors = ["memberID:1 alarm:NOSPACE"],
        };
        return endpoint with { Address = parsedAddress!, Sample = endpoint.Sample! with { Status = status } };
    }

    [Theory]
    [InlineData(0.0004, "0.40 ms")]
    [InlineData(0.00951, "9.5 ms")]
    [InlineData(0.0421, "42 ms")]
    [InlineData(2.0449, "2.04 s")]
    public void Latency_precision_depends_on_magnitude(double seconds, string text) =>
        DisplayFormat.FormatLatency(TimeSpan.FromSeconds(seconds)).Should().Be(text);

    [Theory]
    [InlineData(0, "0 B")]
    [InlineData(999, "999 B")]
    [InlineData(20_480, "20 kB")]
    [InlineData(2_147_483_648, "2.1 GB")]
    public void Sizes_are_formatted_like_etcdctl(long bytes, string text) => DisplayFormat.FormatBytes(bytes).Should().Be(text);
}
