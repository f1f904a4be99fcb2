using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;

namespace EtcdProbeExporter.Probing.Servers;

/// <summary>The outcome of the latest MemberList requests to one endpoint. Times are on the monotonic clock.</summary>
/// <param name="Members">The member list, or null if the latest request failed or was denied.</param>
/// <param name="ReceivedAt">When the latest response arrived, or null if none has.</param>
/// <param name="UnresponsiveSince">When the latest request was sent, if it got no response. Otherwise null.</param>
internal sealed record MemberListResult(IReadOnlyList<ClusterMember>? Members, Instant? ReceivedAt, Instant? UnresponsiveSince)
{
    public static readonly MemberListResult None = new(null, null, null);

    /// <summary>
    /// Applies the outcome of a request. A missing response is ignored if another response arrived after the request was sent.
    /// </summary>
    public MemberListResult Update(IReadOnlyList<ClusterMember>? members, bool isUnresponsive, Instant sentAt, Instant now)
    {
        if (!isUnresponsive)
        {
            return new MemberListResult(members, now, UnresponsiveSince: null);
        }

        return ReceivedAt is { } receivedAt && receivedAt >= sentAt ? this : new MemberListResult(Members: null, ReceivedAt, sentAt);
    }
}

/// <summary>
/// Polls a member's member list. The member serves this request from memory, even if its disk is hung, so the request doubles as a liveness
/// check.
/// </summary>
/// <param name="onUnawaited">Receives each liveness check, which can outlast the call that started it.</param>
internal sealed class MemberListProbe(
    RotatingConnection connection, MemberTracker member, TimeSpan timeout, Action<Task> onUnawaited, TimeProvider time)
{
    private const int MaxRoundTrips = 12;

    private static readonly TimeSpan MaxPollInterval = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();
    private readonly Queue<TimeSpan> _roundTrips = new(MaxRoundTrips);
    private int _isCheckingLiveness;
    private MemberListResponse? _cachedResponse;
    private IReadOnlyList<ClusterMember> _cachedMembers = [];

    /// <summary>The fastest of the recent responses, which is the round-trip time to the member. Null if there has been none.</summary>
    public TimeSpan? MinRoundTrip
    {
        get
        {
            lock (_lock)
            {
                return _roundTrips.Count > 0 ? _roundTrips.Min() : null;
            }
        }
    }

    /// <summary>The mean latency of the last three MemberList responses, or null if there has been none.</summary>
    public TimeSpan? RecentRoundTrip
    {
        get
        {
            lock (_lock)
            {
                return _roundTrips.Count > 0 ? TimeSpan.FromSeconds(_roundTrips.TakeLast(3).Average(rtt => rtt.TotalSeconds)) : null;
            }
        }
    }

    /// <summary>
    /// Returns the polling interval: five probe intervals, capped at five seconds but never shorter than one probe interval. That is enough
    /// because the list changes only a few times a year, and <see cref="CheckLivenessAsync"/> queries an unresponsive member immediately.
    /// </summary>
    public static TimeSpan GetPollInterval(TimeSpan interval) => (5 * interval).AtMost(MaxPollInterval).AtLeast(interval);

    /// <summary>Requests the member list on the current connection.</summary>
    public Task<bool> PollAsync(CancellationToken cancellationToken) =>
        connection.UseAsync(client => PollAsync(client, timeout, cancellationToken));

    /// <summary>Requests the member list on the given connection and records the outcome.</summary>
    /// <param name="isValidation">See <see cref="EndpointRequests.SendAsync"/>.</param>
    /// <returns>True if the member returned its list.</returns>
    public async Task<bool> PollAsync(
        EtcdClient client, TimeSpan requestTimeout, CancellationToken cancellationToken, bool isValidation = false)
    {
        var sentAt = time.Now();
        var response = await client.LocalMemberListAsync(requestTimeout, cancellationToken);
        var isUnresponsive = !response.IsOk && response.Failure.Kind != GrpcFailureKind.Status;
        if (response.IsOk || !isValidation)
        {
            member.RecordMemberList(response.IsOk ? GetCachedMembers(response.Message) : null, isUnresponsive, sentAt, time.Now());
        }

        if (!isUnresponsive && response.Timing is var (startedAt, endedAt))
        {
            lock (_lock)
            {
                _roundTrips.EnqueueBounded(endedAt - startedAt, MaxRoundTrips);
            }
        }

        return response.IsOk;
    }

    /// <summary>
    /// Requests the member list if a call is still pending after half of its timeout. By the time the call fails, the outcome shows whether
    /// the whole process is hung or only its disk.
    /// </summary>
    /// <param name="age">The current age of the call, which must be less than half of the timeout.</param>
    public async Task CheckLivenessAsync(Task<ProbeResult> call, TimeSpan age, CancellationToken cancellationToken)
    {
        var halfTimeout = timeout / 2;
        await ((Task)call).WaitAsync(halfTimeout - age, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (call.IsCompleted || cancellationToken.IsCancellationRequested || Interlocked.Exchange(ref _isCheckingLiveness, 1) != 0)
        {
            return;
        }

        var pollTask = PollOnceAsync();
        onUnawaited(pollTask);
        var result = await call;
        if (result.Failure == FailureReason.Timeout && !await pollTask) // Both requests time out at about the same time.
        {
            member.ClearStatusIfUnresponsive();
        }

        async Task<bool> PollOnceAsync()
        {
            try
            {
                return await connection.UseAsync(client => PollAsync(client, halfTimeout, cancellationToken));
            }
            finally
            {
                await ((Task)call).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // Other slow calls need no further check.
                Volatile.Write(ref _isCheckingLiveness, 0);
            }
        }
    }

    // The list is polled every few seconds but rarely changes, so the previous instance is reused.
    private IReadOnlyList<ClusterMember> GetCachedMembers(MemberListResponse response)
    {
        lock (_lock)
        {
            if (_cachedResponse is null || !_cachedResponse.Members.Equals(response.Members))
            {
                _cachedMembers = ClusterMember.FromList(response.Members);
                _cachedResponse = response;
            }

            return _cachedMembers;
        }
    }
}
