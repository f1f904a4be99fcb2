using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// What is asked of one endpoint, each call on the connection that it is given, and what its answers show of the server there.
/// </summary>
internal sealed class EndpointCalls
{
    private readonly ProbeConfiguration _probe;
    private readonly KnownMember _member;
    private readonly MemberListProbe _memberList;
    private readonly UnsupportedOperations _unsupported;
    private readonly TimeProvider _time;
    private readonly KeyProbe _key;
    private readonly GuardedPut _put;

    public EndpointCalls(ClusterContext cluster, KnownMember member, MemberListProbe memberList, UnsupportedOperations unsupported)
    {
        (_probe, _time, _member, _memberList, _unsupported) = (cluster.Probe, cluster.Time, member, memberList, unsupported);
        _key = new KeyProbe(cluster, cluster.Keys.ForEndpoint(member.Endpoint));
        _put = new GuardedPut(cluster, _key, member.Endpoint);
        Lease = new LeaseProbe(_put, _probe, _time);
    }

    public LeaseProbe Lease { get; }

    /// <summary>Puts outside the slots are as many as restarts and connections: they are held back like any other, and under an alarm all
    /// of them.</summary>
    private bool MayPut => _probe.Write != WriteMode.None && WriteGuard.Refusal(_member.Sample?.Status, slot: 1) is null;

    /// <summary>By what every endpoint of a cluster that is configured so is judged.</summary>
    public static IReadOnlyList<ProbeOperation> OperationsOf(ProbeConfiguration probe) => probe.Write == WriteMode.None
        ? [ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status]
        : [ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status];

    /// <param name="isTrial">
    /// The connection is not in use yet: what fails on it says nothing of the member, which may need a quorum for a new login and none for
    /// the old one.
    /// </param>
    public Task<ProbeResult> CallAsync(
        ProbeOperation operation, EtcdClient client, CancellationToken cancellationToken, bool isTrial = false) =>
        NoteAsync(operation, client, () => operation switch
        {
            ProbeOperation.Put => _put.PutAsync(client, cancellationToken),
            ProbeOperation.Get => _key.GetLinearizableAsync(client, cancellationToken),
            ProbeOperation.GetLocal => _key.GetLocalAsync(client, cancellationToken),
            ProbeOperation.Lease => Lease.KeepAliveAsync(client, cancellationToken),
            _ => StatusAsync(client, isTrial, cancellationToken),
        });

    /// <summary>Makes any call of that operation, and takes note of what it shows of the server.</summary>
    public async Task<ProbeResult> NoteAsync(ProbeOperation operation, EtcdClient client, Func<Task<ProbeResult>> call)
    {
        var before = client.Connections;
        var result = await call();
        _member.Server.Answered(client, before, result.Answer);
        result = _unsupported.Heard(operation, result);
        return _member.Server.Kind.SpeaksForAMember() ? result : result.WithoutEvidence();
    }

    /// <summary>Everything but the put, the member list included, all at once, so that a hung member costs one timeout.</summary>
    public async Task<IReadOnlyList<ProbeResult>> ReadAsync(EtcdClient client, CancellationToken cancellationToken, bool isTrial = false)
    {
        var members = _memberList.AskAsync(client, _probe.Timeout, cancellationToken, isTrial);
        var results = await Task.WhenAll(
            OperationsOf(_probe).Where(o => o != ProbeOperation.Put).Select(o => CallAsync(o, client, cancellationToken, isTrial)));
        await members;
        foreach (var answer in results.Select(r => r.Answer).OfType<ResponseFacts>())
        {
            _member.Recognise(answer.ClusterId, answer.MemberId);
        }

        return results;
    }

    /// <summary>
    /// One unrecorded round. Returns why a connection on which this is the outcome is not worth having; null when it serves something,
    /// whatever else is refused. Nothing is written before it is known which server is there, or to one that does not answer.
    /// </summary>
    public async Task<string?> ProveAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        var results = await ReadAsync(client, cancellationToken, isTrial: true);
        return ProbeResult.WhyNothingServed(
            !MayPut || !results.Any(r => r.Succeeded)
                ? results
                : [.. results, await CallAsync(ProbeOperation.Put, client, cancellationToken, isTrial: true)]);
    }

    /// <summary>One unrecorded put; none where nothing is to be written, or not now.</summary>
    public async Task<ProbeResult?> FirstPutAsync(EtcdClient client, CancellationToken cancellationToken) =>
        MayPut ? await CallAsync(ProbeOperation.Put, client, cancellationToken) : null;

    private async Task<ProbeResult> StatusAsync(EtcdClient client, bool isTrial, CancellationToken cancellationToken)
    {
        var sent = _time.Now();
        var answer = await client.StatusAsync(_probe.Timeout, cancellationToken);
        var status = answer.IsOk ? MemberStatus.From(answer.Message) : null;
        if (status is not null || !isTrial)
        {
            _member.Keep(status is null ? null : new MemberSample(_member.Endpoint, status, sent, _time.Now()));
        }

        return ProbeResult.From(answer, r => r.Header);
    }
}
