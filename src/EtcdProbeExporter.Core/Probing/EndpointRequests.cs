using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing.Quota;
using EtcdProbeExporter.Probing.Servers;

namespace EtcdProbeExporter.Probing;

/// <summary>
/// Sends the probe requests for one endpoint and records what the responses reveal about the server. The caller supplies the connection, so
/// the same requests serve scheduled probes, warm-up and connection validation.
/// </summary>
internal sealed class EndpointRequests
{
    private readonly WritePolicy _writes;
    private readonly ProbeConfiguration _options;
    private readonly MemberTracker _member;
    private readonly MemberListProbe _memberList;
    private readonly UnsupportedOperations _unsupported;
    private readonly TimeProvider _time;
    private readonly ProbeKeyClient _key;

    public EndpointRequests(
        ClusterContext cluster, WritePolicy writes, MemberTracker member, MemberListProbe memberList, UnsupportedOperations unsupported)
    {
        _writes = writes;
        _options = cluster.Probe;
        _time = cluster.Time;
        _member = member;
        _memberList = memberList;
        _unsupported = unsupported;
        _key = new ProbeKeyClient(cluster, writes, cluster.Keys.ForEndpoint(member.Endpoint));
    }

    /// <summary>Whether a put that warms up or validates a connection is allowed.</summary>
    private bool CanPut => _writes.DecideUnscheduled(_member).Action != WriteAction.Skip;

    /// <summary>Returns the operations that determine an endpoint's health under this configuration.</summary>
    public static IReadOnlyList<ProbeOperation> GetHealthOperations(ProbeConfiguration options) => options.Write == WriteMode.None
        ? [ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status]
        : [ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status];

    /// <summary>Sends the request for one of the operations in <see cref="GetHealthOperations"/>.</summary>
    /// <param name="isValidation">
    /// True if the connection is not in use yet. Failures on it are not attributed to the member, because authenticating a new connection
    /// can require a quorum while the existing connection does not.
    /// </param>
    public async Task<ProbeResult> SendAsync(
        ProbeOperation operation, EtcdClient client, TimeSpan timeout, CancellationToken cancellationToken, bool isValidation = false)
    {
        var connectionsBefore = client.ConnectionCount;
        var result = await (operation switch
        {
            ProbeOperation.Put => _key.PutAsync(client, _member.Authority, timeout, cancellationToken),
            ProbeOperation.Get => _key.GetLinearizableAsync(client, timeout, cancellationToken),
            ProbeOperation.GetLocal => _key.GetLocalAsync(client, timeout, cancellationToken),
            _ => GetStatusAsync(client, timeout, isValidation, cancellationToken),
        });
        return RecordResult(operation, client, connectionsBefore, result);
    }

    /// <summary>Records what a result reveals about the server's kind and its support for the operation.</summary>
    /// <param name="connectionsBefore">The value of <see cref="EtcdClient.ConnectionCount"/> before the call.</param>
    /// <returns>The result to count.</returns>
    public ProbeResult RecordResult(ProbeOperation operation, EtcdClient client, int connectionsBefore, ProbeResult result)
    {
        _member.KindDetector.RecordResponse(client, connectionsBefore, result.Response);
        result = _unsupported.RecordResult(operation, result);
        return _member.KindDetector.Kind.RepresentsMember() ? result : result.WithoutEvidence();
    }

    /// <summary>
    /// Sends every request except the put, plus a MemberList request. They run concurrently, so that a hung member costs only one timeout.
    /// </summary>
    public async Task<IReadOnlyList<ProbeResult>> SendReadsAsync(
        EtcdClient client, CancellationToken cancellationToken, bool isValidation = false)
    {
        var memberListTask = _memberList.PollAsync(client, _options.Timeout, cancellationToken, isValidation);
        var results = await Task.WhenAll(
            GetHealthOperations(_options).Where(o => o != ProbeOperation.Put)
                .Select(o => SendAsync(o, client, _options.Timeout, cancellationToken, isValidation)));
        await memberListTask;
        foreach (var response in results.Select(r => r.Response).OfType<ResponseMetadata>())
        {
            _member.RecordIds(response.ClusterId, response.MemberId);
        }

        return results;
    }

    /// <summary>
    /// Validates a new connection with one probe round that is not counted in the metrics. The put is sent only after a read has succeeded,
    /// which identifies the server.
    /// </summary>
    /// <returns>
    /// The reason that the connection is unusable, or null if it is usable. See <see cref="ProbeResult.GetValidationError"/>.
    /// </returns>
    public async Task<string?> ValidateConnectionAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        var results = await SendReadsAsync(client, cancellationToken, isValidation: true);
        if (CanPut && results.Any(r => r.Succeeded))
        {
            var put = await SendAsync(ProbeOperation.Put, client, _options.Timeout, cancellationToken, isValidation: true);
            results = [.. results, put];
        }

        return ProbeResult.GetValidationError(results);
    }

    /// <summary>Sends one put that is not counted in the metrics. Returns null if writes are disabled or currently skipped.</summary>
    public async Task<ProbeResult?> SendWarmUpPutAsync(EtcdClient client, CancellationToken cancellationToken) =>
        CanPut ? await SendAsync(ProbeOperation.Put, client, _options.Timeout, cancellationToken) : null;

    private async Task<ProbeResult> GetStatusAsync(
        EtcdClient client, TimeSpan timeout, bool isValidation, CancellationToken cancellationToken)
    {
        var sentAt = _time.Now();
        var response = await client.StatusAsync(timeout, cancellationToken);
        var status = response.IsOk ? MemberStatus.From(response.Message) : null;
        if (status is not null || !isValidation)
        {
            _member.RecordStatus(status is null ? null : new StatusSample(_member.Endpoint, status, sentAt, _time.Now()));
        }

        return ProbeResult.From(response, r => r.Header);
    }
}
