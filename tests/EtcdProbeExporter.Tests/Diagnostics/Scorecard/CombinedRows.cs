using static EtcdProbeExporter.Tests.Diagnostics.Scorecard.Expectation;

namespace EtcdProbeExporter.Tests.Diagnostics.Scorecard;

/// <summary>
/// Each kind of outage: alone, while m1 has 40 ms fsyncs, and while m1 gets 60 additional list requests per second from clients that fail
/// over and retry. The outage must be the first step and the cause of the incident in all three, by the same time.
/// </summary>
internal static class CombinedRows
{
    public static IReadOnlyList<ScorecardRow> All { get; } =
    [
        .. Combine("kill", "down m2", by: 5),
        .. Combine("two-members-killed", "down m0", by: 5),
        .. Combine("freeze", "frozen m2", by: 20),
        .. Combine("wal-hangs", "disk_hangs m2", by: 15),
        .. Combine("backend-hangs", "backend_hangs m2", by: 15),
        .. Combine("leader-disk-hangs", "disk_hangs m0", by: 15, NeverSays($"{Phrases.TransferLeadership} to m0")),
        .. Combine("peer-partition", "cut_from_peers m2", by: 10),
        .. Combine("client-partition", "cut_from_clients m2", by: 25),
        .. Combine("lease-renewals-dropped", "not_renewed m[12]", by: 20),
        .. Combine("quota-exceeded", "no_space m.", by: 20),
    ];

    private static IEnumerable<ScorecardRow> Combine(string outage, string step, int by, params Expectation[] others)
    {
        Expectation[] expectations = [Advises(step, by), HasFinding(step, by), HasIncident(step), .. others];
        return
        [
            new(outage, expectations),
            new($"{outage}-and-retries", expectations),
            new($"{outage}-and-slow-disk", expectations) { Degradation = "slow_disk m1" },
        ];
    }
}
