using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;

namespace EtcdProbeExporter.Probes;

/// <summary>The outcome of the latest MemberList requests to one endpoint. Times are on the monotonic clock.</summary>
/// <param name="List">The member list, or null if the latest request failed or was denied.</param>
/// <param name="AnsweredAt">When the latest response arrived, or null if none has.</param>
/// <param name="SilentSince">When the latest request was sent, if it got no response. Otherwise null.</param>
internal sealed record MemberListSight(IReadOnlyList<ClusterMember>? List, TimeSpan? AnsweredAt, TimeSpan? SilentSince)
{
    public static readonly MemberListSight None = new(null, null, null);

    /// <summary>
    /// Applies the outcome of a request. A missing response is ignored if another response arrived after the request was sent.
    /// </summary>
    public MemberListSight After(IReadOnlyList<ClusterMember>? list, bool isSilent, TimeSpan sent, TimeSpan now) =>
        !isSilent ? new MemberListSight(list, now, null)
        : AnsweredAt >= sent ? this
        : new MemberListSight(null, AnsweredAt, sent);
}

/// <summary>
/// Polls a member's member list. The member serves this request from memory, even if its disk is hung, so the request doubles as a liveness
/// check.
/// </summary>
internal sealed class MemberListProbe(RotatingLink link, KnownMember member, TimeSpan timeout, TimeProvider time)
{
    private static readonly TimeSpan OftenEnough = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();
    private int _isLooking;
    private MemberListResponse? _answer;
    private IReadOnlyList<ClusterMember> _list = [];

    /// <summary>
    /// Returns the polling interval: five probe intervals, capped at five seconds but never shorter than one probe interval. That is enough
    /// because the list changes only a few times a year, and <see cref="LookForAsync"/> queries an unresponsive member immediately.
    /// </summary>
    public static TimeSpan Every(TimeSpan interval) => (5 * interval).AtMost(OftenEnough).AtLeast(interval);

    /// <summary>Requests the member list on the current connection.</summary>
    public Task<bool> AskAsync(CancellationToken cancellationToken) =>
        link.UseAsync(client => AskAsync(client, timeout, cancellationToken));

    /// <summary>Requests the member list on the given connection and records the outcome.</summary>
    /// <param name="isTrial">See <see cref="EndpointCalls.CallAsync"/>.</param>
    /// <returns>True if the member returned its list.</returns>
    public async Task<bool> AskAsync(
        EtcdClient client, TimeSpan patience, CancellationToken cancellationToken, bool isTrial = false)
    {
        var sent = time.Now();
        var answer = await client.LocalMemberListAsync(patience, cancellationToken);
        var isSilent = !answer.IsOk && answer.Failure.Kind != GrpcFailureKind.Status;
        if (answer.IsOk || !isTrial)
        {
            member.Listed(answer.IsOk ? ListOf(answer.Message) : null, isSilent, sent, time.Now());
        }

        return answer.IsOk;
    }

    /// <summary>
    /// Requests the member list if a call is still pending after half of its timeout. By the time the call fails, the outcome shows whether
    /// the whole process is hung or only its disk.
    /// </summary>
    /// <param name="age">The current age of the call, which must be less than half of the timeout.</param>
    public async Task LookForAsync(Task<ProbeResult> call, TimeSpan age, CancellationToken cancellationToken)
    {
        var half = timeout / 2;
        await ((Task)call).WaitAsync(half - age, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (call.IsCompleted || cancellationToken.IsCancellationRequested || Interlocked.Exchange(ref _isLooking, 1) != 0)
        {
            return;
        }

        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var look = link.UseAsync(client => AskAsync(client, half, ended.Token));
        try
        {
            var result = await call;
            if (result.Failure == FailureReason.Timeout && !await look) // Both requests time out at about the same time.
            {
                member.ForgetStatusIfSilent();
            }
        }
        finally
        {
            await ended.CancelAsync();
            await ((Task)look).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            Volatile.Write(ref _isLooking, 0);
        }
    }

    // The list is polled every few seconds but rarely changes, so the previous instance is reused.
    private IReadOnlyList<ClusterMember> ListOf(MemberListResponse answer)
    {
        lock (_lock)
        {
            if (_answer is null || !_answer.Members.Equals(answer.Members))
            {
                (_answer, _list) = (answer, ClusterMember.ListFrom(answer.Members));
            }

            return _list;
        }
    }
}
