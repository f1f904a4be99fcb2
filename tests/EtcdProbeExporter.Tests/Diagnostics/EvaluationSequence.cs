using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Logging;
using EtcdProbeExporter.Monitoring;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;
using Microsoft.Extensions.Logging;

namespace EtcdProbeExporter.Tests.Diagnostics;

/// <summary>Runs one evaluation per simulated second through a <see cref="ClusterEvaluator"/> and captures the log output.</summary>
internal sealed class EvaluationSequence : IDisposable
{
    private readonly StringWriter _text = new();
    private readonly LineLoggerProvider _provider;
    private readonly StateChangeLogger _log;
    private double _now = 10;

    public EvaluationSequence()
    {
        _provider = new LineLoggerProvider(_text, new LogConfiguration(), TimeProvider.System);
        _log = new StateChangeLogger("prod", new LoggerFactory([_provider]));
    }

    public ClusterEvaluator Evaluator { get; } = new(TimeSpan.FromSeconds(3));

    public string[] Lines => _text.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>The wall-clock timestamp of subsequent evaluations.</summary>
    public DateTimeOffset TakenAt { get; set; } = TestClusters.Now;

    public static (ulong Member, ulong Leader, ulong Term, long Revision)[] AllMembers(ulong leader, ulong term, long revision) =>
        [(1, leader, term, revision), (2, leader, term, revision), (3, leader, term, revision)];

    public ClusterState EvaluateHungLeader(ulong hung, ulong successor)
    {
        var third = 6 - hung - successor;
        return Evaluate(1, (hung, hung, 7, 270), (successor, successor, 8, 270), (third, successor, 8, 270));
    }

    public ClusterState Evaluate(ulong cluster, params (ulong Member, ulong Leader, ulong Term, long Revision)[] statuses)
    {
        _now += 1;
        var endpoints = statuses.Select(t => TestClusters.CreateEndpoint(
            (int)t.Member,
            TestMembers.Status(t.Member, t.Leader, t.Term, (ulong)t.Revision / 2, revision: t.Revision, cluster: cluster)) with
        {
            Sample = new StatusSample(
                $"m{t.Member}:2379",
                TestMembers.Status(t.Member, t.Leader, t.Term, (ulong)t.Revision / 2, revision: t.Revision, cluster: cluster),
                At(_now),
                At(_now + 0.01)),
        });
        var state = EvaluateSnapshot(CreateSnapshot(cluster, [.. endpoints]) with { TakenAtUtc = TakenAt });
        _log.Write(state);
        return state;
    }

    /// <summary>Evaluates another snapshot immediately after the latest evaluation.</summary>
    public ClusterState EvaluateSnapshot(ClusterSnapshot probes) => Evaluator.Evaluate(probes, At(_now + 0.1));

    /// <summary>Reports a probe result, which subsequent evaluations check for consistency.</summary>
    public void ReportResult(ProbeResult result) => Evaluator.History.OnProbeEvent(null, new ProbeEvent.Finished(result));

    public static ClusterSnapshot CreateSnapshot(ulong cluster, IReadOnlyList<EndpointSnapshot> endpoints) =>
        TestClusters.CreateState(endpoints).Probes with { ClusterId = cluster };

    public ProbeResult CreatePut(long revision) =>
        CreateResult(ProbeOperation.Put, revision, new KeyEvidence("k", null), _now);

    /// <param name="revision">The revision of both the key and the response.</param>
    /// <param name="delaySeconds">When the request was sent, in seconds after the latest evaluation.</param>
    public ProbeResult CreateGet(long revision, double delaySeconds) =>
        CreateResult(ProbeOperation.Get, revision, new KeyEvidence("k", revision), _now + delaySeconds);

    private static ProbeResult CreateResult(ProbeOperation operation, long revision, KeyEvidence evidence, double sentAt) => new()
    {
        Operation = operation,
        EndedAtUtc = TestClusters.Now,
        SentAt = At(sentAt),
        Duration = TimeSpan.FromSeconds(0.1),
        Failure = null,
        Detail = "",
        Response = new ResponseMetadata(1, 1, revision, 7) { Evidence = evidence },
    };

    public void Dispose()
    {
        _provider.Dispose();
        _text.Dispose();
    }
}
