using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Tests.Findings;
using EtcdProbeExporter.Views;

namespace EtcdProbeExporter.Tests.Views;

/// <summary>Tests the output of the <c>report</c> subcommand.</summary>
public sealed class IncidentTextTests
{
    private readonly WatchedRounds _rounds = new();

    public IncidentTextTests()
    {
        _rounds.Watch(Reported.Healthy());
        _rounds.Write(5, FailureReason.Timeout);
        _rounds.Watch(Reported.HungLeader(), 20);
        _rounds.Write(0.3);
        _rounds.Watch(Reported.Healthy(), 11);
    }

    [Fact]
    public void An_incident_reads_like_this()
    {
        IncidentText.Of(_rounds.History.Incidents, Reported.Now.AddMinutes(5), new Uri("http://exporter:10379/"), 100).Should().Be(
            """
            prod: m1 could not write its WAL to disk. Writes through m1 failed for 26 s. The cluster remained
              writable.
              when      2026-03-01 02:59:55 UTC to 2026-03-01 03:00:22 UTC, 27 s
              cause     m1:2379 (m1) is not completing writes (write_stalled): its raft index has stopped
                        advancing, so a WAL write is likely blocked. Put and get timed out after 5.00 s.
                        Serializable read and status still succeed. Writes fail for clients that use only this
                        endpoint, but succeed through other endpoints
              also      02:59:55 m1:2379 (m1) is a stale leader at term 12082, and the cluster follows m2:2379
                        (m2) at term 12083: its disk is likely stalled
              also      03:00:02 one more member failure will stop all writes: 2 of 3 voting members
                        participate, and quorum requires 2. Unavailable: m1 (disk stalled)
              impact    1 probe write failed; writes through m1 failed for 26 s; the slowest successful write
                        took 300 ms
              ended by  m1:2379 (m1) is healthy
              runbook   http://exporter:10379/runbooks/EtcdEndpointWriteStalled?cluster=prod&endpoint=m1%3A2379
              timeline
                03:00:02  m1:2379 (m1) is not completing writes (write_stalled): its raft index has stopped
                          advancing, so a WAL write is likely blocked. Put and get timed out after 5.00 s.
                          Serializable read and status still succeed. Writes fail for clients that use only this
                          endpoint, but succeed through other endpoints
                03:00:02  m2 is the leader at term 12083 (previous leader: m1)
                03:00:02  evidence
                03:00:22  m1:2379 (m1) is healthy
                03:00:22  m1 is the leader at term 2 (previous leader: m2)
                03:00:22  the leadership conflict is resolved

            """);
    }

    [Fact]
    public void A_member_that_is_well_again_is_not_to_be_stopped()
    {
        var rounds = new WatchedRounds();
        rounds.Watch(Reported.Healthy());
        rounds.Watch(Reported.HungLeader(), 20);
        Text().Should().Contain(" ongoing as of ").And.Contain("  do now    Stop member m1");

        rounds.Watch(Reported.Healthy(), 2);
        Text().Should().Contain(" recovering as of ").And.NotContain("do now");

        string Text() => IncidentText.Of([rounds.Newest], Reported.Now, null, 100);
    }

    [Fact]
    public void Over_midnight_every_time_has_its_day()
    {
        var text = IncidentText.Of([_rounds.Newest with { Began = Reported.Now.AddHours(-4) }], Reported.Now, null, 100);

        text.Should().Contain("\n    2026-03-01 03:00:02  m2 is the leader at term 12083")
            .And.Contain("  also      2026-03-01 02:59:55 m1:2379")
            .And.NotContain("\n    03:");
    }

    [Fact]
    public void What_is_missing_in_the_middle_is_counted_there()
    {
        var happened = _rounds.Newest.Timeline[0] with { Text = "event" };
        var incident = _rounds.Newest with
        {
            Timeline = [.. Enumerable.Repeat(happened, IncidentFold.MostEvents)],
            EventsLeftOut = 7,
        };

        var lines = IncidentText.Of([incident], Reported.Now, null, 100).Split('\n').SkipWhile(l => l != "  timeline").Skip(1).ToList();

        lines[IncidentFold.FirstEvents].Should().Be("    ...       7 events omitted");
        IncidentText.Markdown([incident], Reported.Now, null).Should().Contain("| 7 events omitted |");
    }

    [Fact]
    public void Where_a_quorum_was_lost_its_runbook_comes_first()
    {
        var lost = _rounds.Newest.Faults[0] with { Alert = "EtcdQuorumLost", Endpoint = null, State = null, Stall = null };

        IncidentText.Of([_rounds.Newest with { Faults = [.. _rounds.Newest.Faults, lost] }], Reported.Now, new Uri("http://e/"), 100)
            .Should().Contain(
                "  runbook   http://e/runbooks/EtcdQuorumLost?cluster=prod\n"
                    + "  runbook   http://e/runbooks/EtcdEndpointWriteStalled?cluster=prod&endpoint=m1%3A2379\n");
    }

    [Fact]
    public void Report_gives_the_runbook_command_when_the_exporter_address_is_unknown()
    {
        IncidentText.Of([_rounds.Newest], Reported.Now, null, 100).Should()
            .Contain("\n  runbook   etcd-probe-exporter runbook EtcdEndpointWriteStalled\n");
        IncidentText.Markdown([_rounds.Newest], Reported.Now, null).Should()
            .Contain("| runbook | `etcd-probe-exporter runbook EtcdEndpointWriteStalled` |\n");
    }

    [Fact]
    public void Markdown_report_links_to_the_runbook_on_the_exporter() =>
        IncidentText.Markdown([_rounds.Newest], Reported.Now, new Uri("http://e/")).Should()
            .Contain("| runbook | http://e/runbooks/EtcdEndpointWriteStalled?cluster=prod&endpoint=m1%3A2379 |\n");

    [Fact]
    public void In_a_post_mortem_it_is_a_table_and_nothing_breaks_it()
    {
        var text = IncidentText.Markdown(
            [_rounds.Newest with { EndedBy = "a|b <script>\nc" }], Reported.Now.AddMinutes(5), null);

        text.Should().StartWith("# etcd incidents\n\n## prod, 2026-03-01 02:59 UTC\n\nm1 could not write its WAL to disk. Writes ")
            .And.Contain("| ended by | a\\|b &lt;script> c |\n");
        text.Split('\n').Where(l => l.StartsWith('|')).Should().HaveCountGreaterThan(8).And.OnlyContain(l => l.EndsWith('|'));
    }

    [Fact]
    public void Without_incidents_it_says_so()
    {
        IncidentText.Of([], Reported.Now, null, 100).Should().Be("No incidents.\n");
        IncidentText.Markdown([], Reported.Now, null).Should().EndWith("\nNone.\n");
    }
}
