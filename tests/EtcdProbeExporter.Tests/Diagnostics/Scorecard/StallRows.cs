using EtcdProbeExporter.Alerting;
using static EtcdProbeExporter.Tests.Diagnostics.Scorecard.Expectation;

namespace EtcdProbeExporter.Tests.Diagnostics.Scorecard;

/// <summary>Disks that stall or are slow together, and outages that must not be mistaken for a stall.</summary>
internal static class StallRows
{
    private const string SharedStorage = "They may share storage";

    public static IReadOnlyList<ScorecardRow> All { get; } =
    [
        .. from seconds in (int[])[12, 25, 40]
           from row in (ScorecardRow[])
           [
               Stall($"leader-disk-stalls-for-{seconds}s", "The disk of m0 stalled|m0 could not write its WAL"),
               Stall($"all-disks-stall-for-{seconds}s", "The disks of all members stalled.*share storage"),
               Stall($"only-disk-stalls-for-{seconds}s", "The disk of m0 stalled|m0 could not write its WAL"),
           ]
           select row,
        Stall("follower-disk-stalls-for-25s", "The disk of m2 stalled|m2 could not write its WAL"),
        NoStall("follower-frozen-during-an-fsync"),
        NoStall("leader-partitioned-for-25s"),
        NoStall("defragmentation-of-7s"),

        // The first two exits may be an operator's restarts, so the step is then to start the member.
        new("member-exits-after-stalls", AdvisesOnce("slow_disk m0", by: 60), Advises("slow_disk m0", by: 190), NeverSays("OOM"))
        {
            Degradation = "slow_disk m0",
        },
        new("shared-disk-keeps-stalling",
            Advises("slow_disk m.", by: 50),
            Always("the step leads to shared storage", e => e.Text.Contains(SharedStorage), from: 50),
            Always("the finding is critical", e => e.Diagnosis.MostUrgent?.Level == Severity.Critical, from: 70),
            NeverSays("Transfer leadership|Move clients|Find the client"))
        {
            Degradation = "slow_disk m.",
        },
        new("all-volumes-at-their-iops-limit",
            Always("all members are named", e => e.Text.Contains("on all members") && e.Text.Contains(SharedStorage), from: 60),
            NeverSays("Transfer leadership"))
        {
            Degradation = "slow_disk m.",
        },
    ];

    private static ScorecardRow Stall(string scenario, string headline) => new(
        scenario,
        HasPastIncident($"^({headline})"),
        EndsWithAlert("Etcd(WalFsyncStalled|EndpointWriteStalled)"),
        NeverReports("[Tt]hrottle|Find the client"),
        NeverSays("needs 1 more voting"));

    private static ScorecardRow NoStall(string scenario) => new(scenario, NeverReports("[Tt]he disks? of .* stalled|ha[sd] a slow disk"));
}
