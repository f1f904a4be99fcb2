using EtcdProbeExporter.FaultInjection.Client;
using EtcdProbeExporter.FaultInjection.Exporters;
using EtcdProbeExporter.FaultInjection.GroundTruth;

namespace EtcdProbeExporter.Tests.FaultInjection;

/// <summary>
/// Builds trial data for the checker tests. The interval is 1 s and the timeout is 2 s, so the detection deadline is 5 s.
/// </summary>
internal static class CheckerTestData
{
    public const string FirstEndpoint = "10.0.0.1:2379";
    public const string SecondEndpoint = "10.0.0.2:2379";

    public static TrialData CreateTrialData(FaultLog faultLog, IReadOnlyList<ScrapeSample> scrapes, IReadOnlyList<ClientSample> samples) =>
        new(faultLog, new ExporterRecording { StartedAt = Seconds(-60), Scrapes = scrapes }, Seconds(1), Seconds(2))
        {
            Samples = new Dictionary<string, IReadOnlyList<ClientSample>> { [FirstEndpoint] = samples },
        };

    public static ClientSample CreateWrite(double at, double seconds, string endpoint = FirstEndpoint) =>
        new(endpoint, true, Seconds(at), Seconds(at + seconds), RequestOutcome.Succeeded, "");

    /// <summary>Creates one write per second.</summary>
    public static IReadOnlyList<ClientSample> CreateWrites(RequestOutcome outcome, double seconds, string endpoint = FirstEndpoint) =>
        [.. Enumerable.Range(-10, 70).Select(s => CreateWrite(s, seconds, endpoint) with { Outcome = outcome })];

    /// <summary>Creates one Status sample per second.</summary>
    /// <param name="endpoint">The endpoint, which determines the member ID (10, 11 or 12).</param>
    /// <param name="leader">Returns the leader ID at a given second. If null, the leader is always 10.</param>
    public static IEnumerable<ClientSample> CreateStatuses(string endpoint, Func<int, ulong>? leader = null) =>
        Enumerable.Range(-10, 70).Select(s =>
        new ClientSample(endpoint, false, Seconds(s), Seconds(s + 0.01), RequestOutcome.Succeeded, "")
        {
            Status = new ObservedStatus(endpoint == FirstEndpoint ? 10u : endpoint == SecondEndpoint
                ? 11u : 12u, leader?.Invoke(s) ?? 10, 2, 5, false, ""),
        });

    public static ScrapeSample CreateScrape(double seconds, string state) => new(Seconds(seconds), Seconds(seconds + 0.01))
    {
        States = state == "absent" ? [] : new Dictionary<string, string> { [FirstEndpoint] = state },
        SplitBrainStates = ["none"],
        Violations = new Dictionary<string, double>(),
        InternalErrors = new Dictionary<string, double>(),
        Kinds = new Dictionary<string, string> { [FirstEndpoint] = "member", [SecondEndpoint] = "member", ["10.0.0.3:2379"] = "member" },
        LeadersClaimed = 1,
        Voters = 3,
        LeaderEndpoint = FirstEndpoint,
        Writable = 1,
    };
}
