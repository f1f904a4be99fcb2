using System.Text.RegularExpressions;
using EtcdProbeExporter.Health;
using static EtcdProbeExporter.Tests.Diagnostics.Scorecard.Expectation;

namespace EtcdProbeExporter.Tests.Diagnostics.Scorecard;

/// <summary>Degradations and outages. <see cref="CombinedRows"/> has the main kinds of outage.</summary>
internal static class FaultRows
{
    public static IReadOnlyList<ScorecardRow> All => [.. Degradations, .. Outages, .. MisleadingFaults, .. ModerateProblems];

    private static ScorecardRow[] Degradations =>
    [
        // Disks
        Degraded("steady-40ms-fsyncs", "slow_disk m.", by: 65),
        Degraded("steady-40ms-follower", "slow_disk m2", by: 65, ShowsChange(@"mean WAL fsync .* \(m2\)", by: 70)),
        Degraded("slow-disk", "slow_disk m2", by: 15),
        Degraded("slow-wal", "slow_disk m2", by: 15),
        Degraded("slow-backend", "slow_disk m2", by: 15),
        Degraded("all-disks-slow", "slow_disk m0", by: 15),
        Degraded("degraded-by-slow-disk", "slow_disk m2", by: 20),
        new("disk-stalls-once", AdvisesOnce("slow_disk m0", by: 10), IsOverSoon) { Degradation = "slow_disk m0" },

        // The first stall is a single event, and the second shows that the fault returns.
        Degraded("disk-stalls-every-minute", "slow_disk m0", by: 70, AdvisesOnce("slow_disk m0", by: 10)),

        // Networks
        Degraded("degraded-by-peer-link-saturation", "slow_peer_link m2", by: 25),
        Degraded("follower-peer-link-saturated", "slow_peer_link m2", by: 25),
        Degraded("degraded-by-peer-delay", "slow_peer_link m2", by: 20),
        Degraded("high-peer-rtt", "slow_peer_link m2", by: 30),
        new("degraded-by-peer-packet-loss", HasFinding("slow_peer_link m2", by: 25)) { Degradation = "slow_peer_link m2" },
        new("peer-packet-loss", NeverAdvises(".* m[01]")) { Degradation = "slow_peer_link m2" },
        new("high-client-rtt", Advises("slow_way m2", by: 20)),
        new("client-packet-loss", Mentions(@"through \S+ \(m2\)", by: 30), NeverAdvises(".* m[01]")),

        // CPU, load, elections and limits
        Degraded("leader-starved-of-cpu", "cpu_starvation m0", by: 20),
        Degraded("degraded-by-cpu-starvation", "cpu_starvation m2", by: 30),
        Degraded("degraded-by-read-load", "client_load m2", by: 15, ShowsChange(@"Range requests .* \(m2\)", by: 20),
            HasOnlyStates(EndpointState.Slow), SlownessDoesNotFlap),
        Degraded("degraded-by-write-load", "client_load m2", by: 15, HasOnlyStates(EndpointState.Slow), SlownessDoesNotFlap),
        Degraded("degraded-by-repeated-elections", "repeated_elections", by: 15, NeverSays("on the links of")),
        new("degraded-by-open-files", Advises("open_files_high m2", by: 65)),
        new("open-files-nearly-exhausted", Advises("open_files_high m0", by: 15)),
    ];

    private static ScorecardRow[] Outages =>
    [
        Outage("leader-disk-hangs-under-load", "disk_hangs m0", by: 15),
        Outage("long-defragmentation", "defragmenting m2", by: 10),
        Outage("one-way-peer-partition", "cut_from_peers m2", by: 10),
        Outage("large-peer-packets-dropped", "entries_lost m2", by: 40),
        Outage("one-way-client-partition", "cut_from_clients m2", by: 25),
        Outage("connections-blackholed", "cut_from_clients m2", by: 15),
        Outage("connections-closed", "cut_from_clients m2", by: 15),
        Outage("connections-refused", "not_serving m2", by: 10),
        Outage("large-client-packets-dropped", "large_packets_lost m2", by: 80),
        Outage("watch-starved-by-large-reads", "watch_starved m2", by: 25),
        Outage("corrupted-key", "data_differ m2", by: 20),
        Outage("auth-enabled", "no_user m.", by: 5),
        Outage("endpoint-points-to-another-cluster", "split_off m2", by: 10),
        Outage("disk-hangs", "disk_hangs m2", by: 15),
        Outage("member-removed", "removed .*", by: 5),
        Outage("member-replaced-with-an-empty-disk", "removed .*", by: 5),
        new("corrupt-alarm", Advises("data_agree m.", by: 5)),
        new("nospace-alarm-disarmed", Advises("space_available m.", by: 10)),
        new("lease-expiry-backlog", Advises("applies_nothing m.", by: 95)),
        new("learner-never-catches-up", Advises("catching_up m3", by: 310)),
        new("flapping", AdvisesOnce("silent m2", by: 10), HasIncident("silent m2")),
        new("a-million-keys-deleted", AdvisesOnce("nothing_applied", by: 10), IsOverSoon,
            Always("no finding blames the quorum or a disk", e => !e.Diagnosis.Findings.Any(f => Regex.IsMatch(f.Text, "quorum|disk"))),
            HasOnlyStates(EndpointState.Slow, EndpointState.ApplyStalled),
            Always("all members participate", e => e.Report.State.View is { FailureTolerance: 1, HasLeader: true })),
        new("restored-from-a-snapshot", Advises("rolled_back", by: 20), HasIncident("rolled_back"), NeverSays("snapshot")),
    ];

    /// <summary>Faults that come with evidence for a wrong cause.</summary>
    private static ScorecardRow[] MisleadingFaults =>
    [
        Outage("hung-backend-and-failover", "backend_hangs m2", by: 15),
        Outage("hung-backend-of-distant-member", "backend_hangs m2", by: 15),
        new("partition-on-slow-disks", Advises("nobody_leads", by: 10), HasIncident("nobody_leads")) { Degradation = "slow_disk m." },
        new("leader-cut-off-from-one-site", HasFinding("no_leader m2", by: 15), NeverReports("all endpoints"), NeverSays("all endpoints")),
        Outage("shared-metrics-url-and-freeze", "silent m2", by: 10, HasNoFiguresOfAnotherMember) with { Degradation = "slow_disk m1" },
        Outage("shared-metrics-url-and-kill", "down m2", by: 5, HasNoFiguresOfAnotherMember) with { Degradation = "slow_disk m1" },
        Outage("failing-renewals-then-slow-disk", "not_renewed m2", by: 25,
            HasFinding("slow_disk m1", by: 115), KeepsFault("not_renewed m2", by: 25))
            with { Degradation = "slow_disk m1" },
        Degraded("very-slow-disks", "slow_disk m0", by: 20, HasIncident("slow_disk m0"), HasStableCauseLabels) with
        {
            Degradation = "slow_disk m.",
        },
    ];

    /// <summary>Problems whose evidence is incomplete or fits several resources.</summary>
    private static ScorecardRow[] ModerateProblems =>
    [
        Degraded("large-objects-on-capped-volumes", "slow_disk m.", by: 20, HasIncident("slow_disk m."),
            ShowsChange(@"^bytes from clients .* MB/s \(all members", by: 25), NamesInStep("client that writes.*disk", by: 25)),

        // The follower's commits become slow enough to page, and the leader's lack of CPU is a warning.
        new("throttled-leader-and-slow-follower-disk", Advises("slow_disk m1", by: 40), HasFinding("cpu_starvation m0", by: 40),
            HasFinding("slow_disk m1", by: 20), HasIncident("slow_disk m1"), ShowsChange(@"late heartbeats .* \(m0\)", by: 40))
        {
            Degradation = "cpu_starvation m0|slow_disk m1",
        },

        // The evidence for the leader's lack of CPU is intermittent until it has collected garbage, after about a minute.
        new("starved-leader-and-slow-follower-disk", Advises("slow_disk m1|cpu_starvation m0", by: 70),
            HasFinding("cpu_starvation m0", by: 85), HasFinding("slow_disk m1", by: 70),
            Always("only the follower's disk is slow", e => e.Diagnosis.Findings.Any(f => f.Headline == "WAL fsync is slow on m1"), from: 70))
        {
            Degradation = "cpu_starvation m0|slow_disk m[01]|slow_peer_link m0",
        },
        new("leader-page-cache-evicted", Advises("cpu_starvation m0", by: 30), NamesInStep("memory pressure", by: 30),
            HasIncident("cpu_starvation m0"), ShowsChange("memory .*m0", by: 60))
        {
            Degradation = "cpu_starvation m0|slow_disk m0",
        },
        // Raft continues over the connections that the member opens, so only the first failed requests show.
        new("inbound-peer-traffic-dropped", AdvisesOnce("slow m2", by: 20), NeverAdvises(".* m[01]"), IsHealthy(from: 60)),
        new("slow-disk-without-metrics", Advises("slow m2", by: 20), HasIncident("slow m2"), NamesMetricsUrl),
    ];

    private static Expectation NamesMetricsUrl => Always(
        "the step, the alert's label and the report say how to enable the metrics",
        e => new[] { e.Diagnosis.FindFaultStepText(e.Report.State.Endpoints[2]), e.Report.Incident?.Cause.Text }
            .Append(e.Diagnosis.FirstStep?.Text)
            .All(text => text?.Contains("metrics_url", StringComparison.Ordinal) == true),
        from: 20);

    private static Expectation HasNoFiguresOfAnotherMember => Always(
        "each endpoint has only its own member's figures",
        e => e.Report.State.Endpoints.All(endpoint => endpoint.Probes.Metrics?.MemberId is not { } id || id == endpoint.LastMemberId));

    private static Expectation HasStableCauseLabels => Always(
        "the cause label of m0 is slow_disk",
        e => e.Diagnosis.FindFault(e.Report.State.Endpoints[0])?.ReportedCause?.Name == "slow_disk",
        from: 20);

    private static Expectation NamesInStep(string text, int by) =>
        Always($"the step says '{text}'", e => Regex.IsMatch(e.Diagnosis.FirstStep?.Text ?? "", text), by);

    private static ScorecardRow Degraded(string scenario, string step, int by, params Expectation[] others) =>
        new(scenario, [Advises(step, by), IsUnhealthy(by), BlameAgreesWithChanges, .. others]) { Degradation = step };

    private static ScorecardRow Outage(string scenario, string step, int by, params Expectation[] others) =>
        new(scenario, [Advises(step, by), HasFinding(step, by), HasIncident(step), .. others]);
}
