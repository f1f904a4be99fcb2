using static EtcdProbeExporter.Tests.Diagnostics.Scorecard.Expectation;

namespace EtcdProbeExporter.Tests.Diagnostics.Scorecard;

/// <summary>Normal operations. A member that is out of service is reported while it is, and no resource is ever blamed.</summary>
internal static class RoutineRows
{
    /// <summary>A routine operation causes at most one burst of slow requests. A distant leader causes them all the time.</summary>
    public static IEnumerable<ScorecardRow> All => Rows.Select(row => row.Scenario.Contains("distant") || row.Scenario.Contains("stretched")
        ? row
        : row with { Expectations = [.. row.Expectations, NeverSays(IntermittentRows.SlowRequests)] });

    private static ScorecardRow[] Rows =>
    [
        new("cluster-just-started", NeverWarns, OpensNoIncident),
        new("api-server-relists", NeverWarns, OpensNoIncident),
        new("many-clients", NeverWarns, OpensNoIncident),
        new("freeze-for-300-ms", NeverWarns, OpensNoIncident),

        // Maintenance
        new("compaction", NeverWarns, OpensNoIncident),
        new("slow-compaction", NeverWarns, OpensNoIncident),
        new("backup-from-leader", NeverWarns, OpensNoIncident, Mentions("while it sent a snapshot", by: 70)),
        new("defragmentation", NeverWarns, OpensNoIncident),
        new("defragmentation-of-a-large-database", NeverWarns, OpensNoIncident),
        new("rolling-defragmentation", AdvisesOnce("defragmenting m2", by: 10), NeverAdvises("backend_hangs .*"), IsOverSoon),

        // Restarts
        new("restart", IsOverSoon),
        new("rolling-restart", AdvisesOnce("down m2", by: 5), IsOverSoon),
        new("followers-restarted-in-turn", AdvisesOnce("down m1", by: 5), IsOverSoon),
        new("leader-restart-in-stretched-cluster", AdvisesOnce("down m0", by: 5), IsOverSoon, NeverSays("is far from")),

        // Leadership and membership
        new("leader-moved", NeverWarns, OpensNoIncident, NeverSays("is far from|terms differ")),
        new("distant-member-becomes-leader", NeverWarns, OpensNoIncident, Mentions("leader m2 is far from .*move-leader", by: 65)),
        new("learner-added-and-promoted", NeverWarns, OpensNoIncident),
        new("learner-joins", NeverWarns, OpensNoIncident, Mentions(@"m3\) is catching up", by: 15)),
        new("voter-joins", AdvisesOnce("catching_up m3", by: 25), NeverAdvises("backend_hangs .*"), IsHealthy(from: 65)),
    ];
}
