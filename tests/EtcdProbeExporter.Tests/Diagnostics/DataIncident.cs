using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Results;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Diagnostics;

/// <summary>
/// Simulates an exporter that probes three members once per second. Each character of a step is the condition of one member:
/// <list type="table">
/// <item><c>h</c> has the original data. <c>l</c> is the same without a leader.</item>
/// <item><c>e</c> was started empty and has the same IDs. <c>n</c> is the same with new IDs.</item>
/// <item><c>a</c> was started empty as the only member, and has the same IDs, like the first node of a cluster that grew.</item>
/// <item><c>r</c> was restored with new IDs, and <c>u</c> is the same on etcd 3.5, which lists no name until a member starts.</item>
/// <item><c>s</c> and <c>x</c> are each a cluster of their own, and <c>o</c> is another cluster that has been running and has keys.</item>
/// <item><c>-</c> refuses connections, and <c>?</c> does not respond. <c>!</c> accepts connections, and does not respond.</item>
/// <item><c>c</c> is like <c>o</c>, but has not reported its status yet. <c>f</c> is like <c>h</c>, but its latest put has failed.</item>
/// </list>
/// </summary>
internal sealed class DataIncident
{
    private const ulong NewClusterId = 0xc2;
    private const ulong StrayClusterId = 0xbad;

    private readonly DiagnosisSequence _diagnoses = new();
    private readonly ClusterIdentity _identity = new();
    private readonly ulong?[] _lastMemberIds = new ulong?[3];
    private readonly HashSet<int> _servedInNewLog = [];
    private ClusterEvaluator _evaluator = new(TimeSpan.FromSeconds(3));
    private int _second = 10;

    public DataIncident(int endpoints = 3) => Enumerable.Range(1, endpoints).ToList().ForEach(number => _identity.Add($"m{number}"));

    private DateTimeOffset Now => TestClusters.Now.AddSeconds(_second);

    /// <summary>Diagnoses the steps, which are separated by spaces, and returns the last diagnosis.</summary>
    public Diagnosis Run(string steps) => steps.Split(' ').Select(Next).ToList()[^1];

    /// <summary>Lets time pass before the next step.</summary>
    public void Skip(TimeSpan duration) => _second += (int)duration.TotalSeconds;

    /// <summary>Replaces the evaluator and the probes, as a reload does. The new ones are on standby while they have no results.</summary>
    public void Reload()
    {
        Array.Clear(_lastMemberIds);
        _evaluator = new ClusterEvaluator(TimeSpan.FromSeconds(4), history: _evaluator.History);
        var pending = Enumerable.Range(1, 3).Select(number => TestEndpoints.Refusing(number, hasWorked: false) with
        {
            Operations = [new OperationSnapshot(ProbeOperation.Get, null, null, TimeSpan.Zero)],
        });
        _evaluator.Evaluate(TestClusters.CreateSnapshot([.. pending], null, null) with { ClusterId = _identity.Id }, At(_second));
        _evaluator.TakeOver();
    }

    private Diagnosis Next(string step)
    {
        var now = At(++_second);
        _servedInNewLog.UnionWith(Enumerable.Range(1, step.Length).Where(number => "enruo".Contains(step[number - 1], StringComparison.Ordinal)));
        List<EndpointSnapshot> endpoints = [.. step.Select((condition, index) => CreateEndpoint(condition, index + 1))];
        var isWritable = endpoints.Exists(endpoint => endpoint.Status is { HasLeader: true } status && status.ClusterId == _identity.Id);
        var probes = TestClusters.CreateSnapshot(endpoints, isWritable, isWritable ? null : FailureReason.Timeout);
        return _diagnoses.Next(_evaluator.Evaluate(probes with { ClusterId = _identity.Id, TakenAt = now, TakenAtUtc = Now }, now));
    }

    private EndpointSnapshot CreateEndpoint(char condition, int number)
    {
        var lastId = _lastMemberIds[number - 1];
        if (condition is '-' or '?' or '!')
        {
            var silent = condition == '-' ? TestEndpoints.Refusing(number) : TestEndpoints.Failing(number, FailureReason.Timeout, null);
            return silent with
            {
                Operations = [.. silent.Operations.Select(operation => Stamp(operation, response: null))],
                LastMemberId = lastId,
                Kind = lastId is null ? null : EndpointKind.Member,
                AcceptsConnections = condition == '!' ? true : silent.AcceptsConnections,
            };
        }

        var (status, members) = Describe(condition, (ulong)number);
        var response = new ResponseMetadata(status.ClusterId, status.MemberId, status.Revision, status.Term);
        _identity.Record($"m{number}", status.ClusterId);
        _lastMemberIds[number - 1] = status.MemberId;
        var endpoint = TestClusters.CreateEndpoint(number, status);
        return endpoint with
        {
            Kind = EndpointKind.Member,
            LastMemberId = status.MemberId,
            Members = members,
            MemberListReceivedAt = At(_second - 0.4),
            Sample = condition == 'c' ? null : endpoint.Sample! with { SentAt = At(_second - 0.5), ReceivedAt = At(_second - 0.4) },
            Operations = [.. endpoint.Operations.Select(Complete)],
        };

        OperationSnapshot Complete(OperationSnapshot operation)
        {
            if (condition == 'f' && operation.Operation == ProbeOperation.Put)
            {
                return operation with { Last = ProbeResult.Failed(FailureReason.Connect, "refused") with { SentAt = At(_second) } };
            }

            return Stamp(operation, response) with { LastSuccessAtUtc = Now.AddSeconds(-0.4) };
        }
    }

    private OperationSnapshot Stamp(OperationSnapshot operation, ResponseMetadata? response) =>
        operation with { Last = operation.Last!.Value with { SentAt = At(_second - 0.5), Response = response } };

    private (MemberStatus Status, IReadOnlyList<ClusterMember> Members) Describe(char condition, ulong id)
    {
        var original = TestMembers.MemberList(3).Select(member => member with { PeerUrls = [$"http://{member.Name}:2380"] }).ToList();
        var newLog = original.ConvertAll(member => _servedInNewLog.Contains((int)member.Id) ? member : member with { ClientUrls = [] });
        var newIds = newLog.ConvertAll(member => member with { Id = member.Id + 10 });
        var unnamed = newIds.ConvertAll(member => member.ClientUrls.Count > 0 ? member : member with { Name = "" });
        return condition switch
        {
            'h' or 'f' => (TestMembers.Status(id, 1, term: 7, commit: 520, revision: 500), original),
            'l' => (TestMembers.Status(id, 0, term: 7, commit: 520, revision: 500), original),
            'e' => (TestMembers.Status(id, 1, commit: 7, revision: 1), newLog),
            'a' => (TestMembers.Status(id, id, commit: 4, revision: 1), [original[(int)id - 1]]),
            'n' => (TestMembers.Status(id + 10, 11, commit: 7, revision: 1, cluster: NewClusterId), newIds),
            'r' => (TestMembers.Status(id + 10, 11, commit: 7, revision: 13, cluster: NewClusterId), newIds),
            'u' => (TestMembers.Status(id + 10, 11, commit: 7, revision: 13, cluster: NewClusterId), unnamed),
            'o' or 'c' => (TestMembers.Status(id + 10, 11, commit: 110, revision: 102, cluster: NewClusterId), newIds),
            's' => (TestMembers.Status(99, 99, commit: 4, revision: 1, cluster: StrayClusterId), [original[(int)id - 1] with { Id = 99 }]),
            'x' => (TestMembers.Status(98, 98, commit: 4, revision: 1, cluster: 0xbee), [original[(int)id - 1] with { Id = 98 }]),
            _ => throw new ArgumentOutOfRangeException(nameof(condition)),
        };
    }
}
