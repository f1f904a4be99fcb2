using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;
using Microsoft.Extensions.Logging;

namespace EtcdProbeExporter.Tests.Findings;

/// <summary>Runs one evaluation per simulated second through a <see cref="RoundJudge"/> and captures the log output.</summary>
internal sealed class JudgedRounds : IDisposable
{
    private readonly StringWriter _text = new();
    private readonly LineLoggerProvider _provider;
    private readonly RoundLog _log;
    private double _now = 10;

    public JudgedRounds()
    {
        _provider = new LineLoggerProvider(_text, new LogConfiguration(), TimeProvider.System);
        _log = new RoundLog("prod", new LoggerFactory([_provider]));
    }

    public RoundJudge Judge { get; } = new(TimeSpan.FromSeconds(3));

    public string[] Lines => _text.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>The wall-clock timestamp of subsequent evaluations.</summary>
    public DateTimeOffset TakenAt { get; set; } = Reported.Now;

    public static (ulong Member, ulong Leader, ulong Term, long Revision)[] All(ulong leader, ulong term, long revision) =>
        [(1, leader, term, revision), (2, leader, term, revision), (3, leader, term, revision)];

    public Round HungLeader(ulong hung, ulong successor)
    {
        var third = 6 - hung - successor;
        return Round(1, (hung, hung, 7, 270), (successor, successor, 8, 270), (third, successor, 8, 270));
    }

    public Round Round(ulong cluster, params (ulong Member, ulong Leader, ulong Term, long Revision)[] told)
    {
        _now += 1;
        var endpoints = told.Select(t => Reported.Endpoint(
            (int)t.Member, Told.Status(t.Member, t.Leader, t.Term, (ulong)t.Revision / 2, revision: t.Revision, cluster: cluster)) with
        {
            Sample = new MemberSample(
                $"m{t.Member}:2379",
                Told.Status(t.Member, t.Leader, t.Term, (ulong)t.Revision / 2, revision: t.Revision, cluster: cluster),
                TimeSpan.FromSeconds(_now),
                TimeSpan.FromSeconds(_now + 0.01)),
        });
        var round = Judged(Snapshot(cluster, [.. endpoints]) with { TakenAt = TakenAt });
        _log.Write(round);
        return round;
    }

    /// <summary>Evaluates another snapshot immediately after the latest evaluation.</summary>
    public Round Judged(ClusterSnapshot probes) => Judge.Judge(probes, TimeSpan.FromSeconds(_now + 0.1));

    /// <summary>Reports a probe result, which subsequent evaluations check for consistency.</summary>
    public void Witness(ProbeResult result) => Judge.Happened(null, new ProbeEvent.Finished(result));

    public static ClusterSnapshot Snapshot(ulong cluster, IReadOnlyList<EndpointSnapshot> endpoints) =>
        Reported.Cluster(endpoints).Probes with { ClusterId = cluster };

    public ProbeResult Put(long revision) =>
        Result(ProbeOperation.Put, revision, new KeyEvidence("k", null), _now);

    /// <param name="revision">The revision of both the key and the response.</param>
    /// <param name="after">When the request was sent, in seconds after the latest evaluation.</param>
    public ProbeResult Get(long revision, double after) =>
        Result(ProbeOperation.Get, revision, new KeyEvidence("k", revision), _now + after);

    private static ProbeResult Result(ProbeOperation operation, long revision, KeyEvidence evidence, double sent) => new()
    {
        Operation = operation,
        EndedAt = Reported.Now,
        Sent = TimeSpan.FromSeconds(sent),
        Duration = TimeSpan.FromSeconds(0.1),
        Failure = null,
        Detail = "",
        Answer = new ResponseFacts(1, 1, revision, 7) { Evidence = evidence },
    };

    public void Dispose()
    {
        _provider.Dispose();
        _text.Dispose();
    }
}
