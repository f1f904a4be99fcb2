using static EtcdProbeExporter.Tests.Diagnostics.Scorecard.Expectation;

namespace EtcdProbeExporter.Tests.Diagnostics.Scorecard;

/// <summary>Problems that keep returning, and that the probes see only in part or not at all.</summary>
internal static class IntermittentRows
{
    public const string SlowRequests = "slow requests .* keep occurring";

    public static IReadOnlyList<ScorecardRow> All { get; } =
    [
        Noticed("watches-from-an-old-revision", "m2", "CPU used"),
        Noticed("large-leases-revoked", "m.", "deletes"),
        Noticed("compactions-stall-writes", "m.", "compaction batches"),

        // The leak has not yet delayed a request.
        new("watches-leaked", OpensNoIncident, NeverSays(SlowRequests)),
        new("lists-have-always-been-slow",
            OpensNoIncident,
            NeverSays(SlowRequests),
            Always("m1 has slow requests", e => e.Report.State.Endpoints[1].Probes.Metrics!.SlowRequestsPerMinute > 5, from: 60)),

        new("rare-long-fsyncs-of-a-single-member",
            Advises("slow_disk m0", by: 60),
            BlameAgreesWithChanges,
            ShowsChange("WAL fsyncs over 1 s", by: 60),
            NeverSays("no sign of slow disks|peer|Writes still succeed|more than one member|status page"))
        {
            Degradation = "slow_disk m0",
        },
        new("leader-links-filled-by-other-traffic", Advises("slow_peer_link m0", by: 35), ShowsChange("mean peer RTT", by: 60))
        {
            Degradation = "slow_peer_link m0",
        },
        new("peer-link-flaps-without-pre-vote",
            Always("the step names m2", e => e.Diagnosis.FirstStep?.Text.Contains("member m2") == true, from: 25),
            NeverSays(@"through m2 (have )?failed for \d+ min"))
        {
            Degradation = "slow_peer_link m2|repeated_elections",
        },
    ];

    /// <summary>At the sampling interval of a healthy cluster, three windows in a row take up to 200 seconds.</summary>
    private static ScorecardRow Noticed(string scenario, string member, string change) => new(
        scenario,
        NeverWarns,
        OpensNoIncident,
        Mentions($@"{SlowRequests}: \d+ per minute on {member}", by: 205),
        Always("a notice is shown", e => !e.Diagnosis.IsAllClear, from: 205),
        ShowsChange(change, by: 205));
}
