using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Sends the probe requests for one endpoint and records what the responses reveal about the server. The caller supplies the connection, so
/// the same requests serve scheduled probes, warm-up and connection validation.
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

    /// <summary>
    /// Whether an unscheduled put is allowed. These puts occur at startup and on each new connection. The quota guard applies to them as to
    /// any other put, and all of them are skipped during an alarm.
    /// </summary>
    private bool MayPut => _probe.Write != WriteMode.None && WriteGuard.Refusal(_member.Sample?.Status, slot: 1) is null;

    /// <summary>Returns the operations that determine an endpoint's health under this configuration.</summary>
    public static IReadOnlyList<ProbeOperation> OperationsOf(ProbeConfiguration probe) => probe.Write == WriteMode.None
        ? [ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status]
        : [ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status];

    /// <summary>Sends the request for one operation.</summary>
    /// <param name="isTrial">
    /// True if the connection is not in use yet. Failures on it are not attributed to the member, because authenticating a new connection
    /// can require a quorum while the existing connection does not.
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

    /// <summary>Runs a call and records what its result reveals about the server's kind and its support for the operation.</summary>
    public async Task<ProbeResult> NoteAsync(ProbeOperation operation, EtcdClient client, Func<Task<ProbeResult>> call)
    {
        var before = client.Connections;
        var result = await call();
        _member.Server.Answered(client, before, result.Answer);
        result = _unsupported.Heard(operation, result);
        return _member.Server.Kind.SpeaksForAMember() ? result : result.WithoutEvidence();
    }

    /// <summary>
    /// Sends every request except the put, plus a MemberList request. They run concurrently, so that a hung member costs only one timeout.
    /// </summary>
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
    /// Validates a new connection with one probe round that is not counted in the metrics. The put is sent only after a read has succeeded,
    /// which identifies the server.
    /// </summary>
    /// <returns>
    /// The reason that the connection is unusable, or null if it is usable. See <see cref="ProbeResult.WhyNothingServed"/>.
    /// </returns>
    public async Task<string?> ProveAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        var results = await ReadAsync(client, cancellationToken, isTrial: true);
        return ProbeResult.WhyNothingServed(
            !MayPut || !results.Any(r => r.Succeeded)
                ? results
                : [.. results, await CallAsync(ProbeOperation.Put, client, cancellationToken, isTrial: true)]);
    }

    /// <summary>Sends one put that is not counted in the metrics. Returns null if writes are disabled or currently skipped.</summary>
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
