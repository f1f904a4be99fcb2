using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;

namespace EtcdProbeExporter.Tests.Findings;

/// <summary>A history that gets one round a second, with an interval of a second: an incident is over after ten good ones.</summary>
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

    /// <summary>The last round, as the history returned it.</summary>
    public Round? Last { get; private set; }

    public Incident Newest => History.Incidents[^1];

    /// <summary>Each round finds what has ended just then, and not what the first one found.</summary>
    public bool AreNew { get; init; }

    public IEnumerable<string> Texts => History.Events.Select(e => e.Text);

    /// <param name="report">What each of them finds.</param>
    /// <param name="rounds">How many.</param>
    /// <param name="every">Seconds before each.</param>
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

    /// <summary>Members by number; those that are down refuse connections.</summary>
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
