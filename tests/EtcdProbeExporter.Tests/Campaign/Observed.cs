using EtcdProbeExporter.Campaign.Client;
using EtcdProbeExporter.Campaign.Exporters;
using EtcdProbeExporter.Campaign.Truth;

namespace EtcdProbeExporter.Tests.Campaign;

/// <summary>
/// Builds trial data for the checker tests. The interval is 1 s and the timeout is 2 s, so the detection deadline is 5 s.
/// </summary>
internal static class Observed
{
    public const string One = "10.0.0.1:2379";
    public const string Other = "10.0.0.2:2379";

    public static Judged Judged(Ledger ledger, IReadOnlyList<Look> looks, IReadOnlyList<Sample> samples) =>
        new(ledger, new ExporterRecord { Started = Seconds(-60), Looks = looks }, Seconds(1), Seconds(2))
        {
            Samples = new Dictionary<string, IReadOnlyList<Sample>> { [One] = samples },
        };

    public static Sample Write(double at, double seconds, string endpoint = One) =>
        new(endpoint, true, Seconds(at), Seconds(at + seconds), Ending.Done, "");

    /// <summary>Creates one write per second.</summary>
    public static IReadOnlyList<Sample> Writes(Ending ending, double seconds, string endpoint = One) =>
        [.. Enumerable.Range(-10, 70).Select(s => Write(s, seconds, endpoint) with { Ending = ending })];

    /// <summary>Creates one Status sample per second.</summary>
    /// <param name="endpoint">The endpoint, which determines the member ID (10, 11 or 12).</param>
    /// <param name="leader">Returns the leader ID at a given second. If null, the leader is always 10.</param>
    public static IEnumerable<Sample> StatusOf(string endpoint, Func<int, ulong>? leader = null) => Enumerable.Range(-10, 70).Select(s =>
        new Sample(endpoint, false, Seconds(s), Seconds(s + 0.01), Ending.Done, "")
        {
            Status = new StatusAnswer(endpoint == One ? 10u : endpoint == Other ? 11u : 12u, leader?.Invoke(s) ?? 10, 2, 5, false, ""),
        });

    public static Look LookAt(double seconds, string state) => new(Seconds(seconds), Seconds(seconds + 0.01))
    {
        States = state == "absent" ? [] : new Dictionary<string, string> { [One] = state },
        Verdicts = ["none"],
        Violations = new Dictionary<string, double>(),
        InternalErrors = new Dictionary<string, double>(),
        Kinds = new Dictionary<string, string> { [One] = "member", [Other] = "member", ["10.0.0.3:2379"] = "member" },
        LeadersClaimed = 1,
        Voters = 3,
        LeaderEndpoint = One,
        Writable = 1,
    };

    public static TimeSpan Seconds(double seconds) => TimeSpan.FromSeconds(seconds);
}
