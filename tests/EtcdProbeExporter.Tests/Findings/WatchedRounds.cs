using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;

namespace EtcdProbeExporter.Tests.Findings;

/// <summary>
/// Feeds one cluster state per simulated second to a <see cref="ClusterHistory"/>. The probe interval is one second, so an incident closes
/// after ten healthy seconds.
/// </summary>
internal sealed class WatchedRounds
{
    private readonly ManualTime _time = new();
    private DateTimeOffset _at = Reported.Now;

    public WatchedRounds(JournalContent? past = null)
    {
        History = new ClusterHistory("prod", _time, Lines.Add);
        if (past is not null)
        {
            History.Restore(past.Events, past.Incidents, past.LastSeen!.Value);
        }

        History.Begin(new ProbeConfiguration { Interval = TimeSpan.FromSeconds(1) });
    }

    public ClusterHistory History { get; }

    public List<JournalLine> Lines { get; } = [];

    /// <summary>The latest cluster state, as returned by the history.</summary>
    public Round? Last { get; private set; }

    public Incident Newest => History.Incidents[^1];

    /// <summary>
    /// Whether each evaluation gets probe results that have just completed. Otherwise the results keep their original timestamps.
    /// </summary>
    public bool AreNew { get; init; }

    public IEnumerable<string> Texts => History.Events.Select(e => e.Text);

    /// <param name="report">The cluster state to record.</param>
    /// <param name="rounds">The number of evaluations.</param>
    /// <param name="every">The number of seconds that pass before each evaluation.</param>
    public void Watch(Round report, int rounds = 1, double every = 1)
    {
        for (var i = 0; i < rounds; i++)
        {
            _time.Advance(TimeSpan.FromSeconds(every));
            _at = _at.AddSeconds(every);
            var found = !AreNew ? report
                : report with { Endpoints = [.. report.Endpoints.Select(e => e with { Probes = Ended(e.Probes) })] };
            Last = History.After(found with { Probes = report.Probes with { TakenAt = _at } });
        }
    }

    public void Pass(TimeSpan time) => _at += time;

    public void Write(double seconds, FailureReason? failure = null) => History.Happened(null, new ProbeEvent.Finished(new ProbeResult
    {
        Operation = ProbeOperation.Put,
        EndedAt = _at,
        Duration = TimeSpan.FromSeconds(seconds),
        Failure = failure,
        Detail = "",
    }));

    /// <summary>Creates a three-member cluster in which the members with the given numbers refuse connections.</summary>
    public static Round Down(ulong leader, params int[] down)
    {
        var endpoints = Enumerable.Range(1, 3).Select(i => down.Contains(i)
            ? Refusing(i)
            : Reported.Endpoint(i, Told.Status((ulong)i, leader), 3, leader == 0 ? NoLeader : [])).ToList();
        return Reported.Cluster(endpoints, writable: leader != 0, cluster: leader == 0 ? FailureReason.NoLeader : null);
    }

    private EndpointSnapshot Ended(EndpointSnapshot endpoint) => endpoint with
    {
        Operations = [.. endpoint.Operations.Select(o => o with { Last = o.Last!.Value with { EndedAt = _at } })],
    };

    private static readonly (ProbeOperation, FailureReason, string)[] NoLeader =
        [(ProbeOperation.Put, FailureReason.NoLeader, "no leader"), (ProbeOperation.Get, FailureReason.NoLeader, "no leader")];

    private static EndpointSnapshot Refusing(int number) => Reported.Endpoint(
        number, null, 3,
        [
            .. new[] { ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status }
                .Select(o => (o, FailureReason.Connect, "Connect: Connection refused")),
        ]);
}
