using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;

namespace EtcdProbeExporter.Probes;

/// <summary>What asking a member for its list brought last. Times are on the monotonic clock.</summary>
/// <param name="List">Null when the newest question was not answered, or may not be asked.</param>
/// <param name="AnsweredAt">When the newest answer was here; null while none was.</param>
/// <param name="SilentSince">When the newest question was sent, if nothing came on it; null when something did.</param>
internal sealed record MemberListSight(IReadOnlyList<ClusterMember>? List, TimeSpan? AnsweredAt, TimeSpan? SilentSince)
{
    public static readonly MemberListSight None = new(null, null, null);

    /// <summary>A question that was answered, or was not; one that is older than the newest answer brings no news by its silence.</summary>
    public MemberListSight After(IReadOnlyList<ClusterMember>? list, bool isSilent, TimeSpan sent, TimeSpan now) =>
        !isSilent ? new MemberListSight(list, now, null)
        : AnsweredAt >= sent ? this
        : new MemberListSight(null, AnsweredAt, sent);
}

/// <summary>Asks a member for its list, which it answers from its memory, whatever its disk does.</summary>
internal sealed class MemberListProbe(RotatingLink link, KnownMember member, TimeSpan timeout, TimeProvider time)
{
    private static readonly TimeSpan OftenEnough = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();
    private int _isLooking;
    private MemberListResponse? _answer;
    private IReadOnlyList<ClusterMember> _list = [];

    /// <summary>
    /// How often it is asked at least: with each round, and of quick rounds with every fifth or every five seconds. The list changes a few
    /// times a year, and who is silent is asked at once, see <see cref="LookForAsync"/>.
    /// </summary>
    public static TimeSpan Every(TimeSpan interval) => (5 * interval).AtMost(OftenEnough).AtLeast(interval);

    /// <summary>On the connection in use.</summary>
    public Task<bool> AskAsync(CancellationToken cancellationToken) =>
        link.UseAsync(client => AskAsync(client, timeout, cancellationToken));

    /// <param name="isTrial">See <see cref="EndpointCalls.CallAsync"/>.</param>
    /// <returns>Whether it answered.</returns>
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
    /// A call that has been silent for half of its time may be silent because the process hangs, or because its disk does. The member is
    /// asked for its list then, so that it is known by the time the call has failed which of them it is.
    /// </summary>
    /// <param name="age">Of the call; less than half of its time.</param>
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
            if (result.Failure == FailureReason.Timeout && !await look) // which ends now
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

    // Asked every few seconds, it changes a few times a year.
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
