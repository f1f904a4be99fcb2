using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Where late calls wait: on the way, or in the member. Their durations do not tell, because a slow database holds up even local reads and
/// the status. So a late call is followed, on its connection, by a question that the member answers from its memory. TCP keeps the order:
/// that question overtakes a call that waits in the member, and none that is held up or lost on the way.
/// </summary>
internal sealed class WayProbe(TimeSpan timeout, TimeProvider time)
{
    /// <summary>One packet that is lost looks like a slow way, and one answer that is lost like a slow member.</summary>
    private const int Remembered = 3;

    private static readonly TimeSpan Latest = TimeSpan.FromMilliseconds(200);

    private static readonly TimeSpan Memory = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private volatile (TimeSpan At, bool WasOvertaken)[] _races = []; // oldest first; replaced as a whole

    /// <summary>From this age on a call is late.</summary>
    public TimeSpan Late { get; } = (timeout / 4).AtMost(Latest);

    /// <summary>By most of the last calls that were late, or by the newer of two; null: none was in the last minute.</summary>
    public bool? IsSlow => _races switch
    {
        [] => null,
        [.., var last] when time.Now() - last.At > Memory => null,
        [var first, var second, _] when first.WasOvertaken == second.WasOvertaken => !first.WasOvertaken,
        [.., var last] => !last.WasOvertaken,
    };

    /// <summary>Follows a call that has just become late, unless we stood still ourselves: then all are. Ends with the call.</summary>
    public async Task RaceAsync(Task<ProbeResult> call, EtcdClient client, CancellationToken cancellationToken)
    {
        var asked = time.Now();
        if (StoodStillSince(asked - Late))
        {
            return;
        }

        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var question = AskAsync(client, ended.Token);
        try
        {
            Keep(await call, asked, question.IsCompletedSuccessfully ? await question : null);
        }
        finally
        {
            await ended.CancelAsync();
            await ((Task)question).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        if (question.IsFaulted)
        {
            await question; // a defect, which fails this probe
        }
    }

    /// <summary>The call has ended now. One that was nearly there, or broke off, shows nothing.</summary>
    /// <param name="answered">When the question was; null: it was not.</param>
    internal void Keep(ProbeResult call, TimeSpan asked, TimeSpan? answered)
    {
        var now = time.Now();
        if (call.Failure is null or FailureReason.Timeout && now - asked >= Late && !StoodStillSince(asked))
        {
            lock (_lock)
            {
                _races = [.. _races.Where(race => now - race.At <= Memory).TakeLast(Remembered - 1), (now, now - answered >= Late / 2)];
            }
        }
    }

    private bool StoodStillSince(TimeSpan moment) => Pauses.Of(time).During(moment, time.Now()) > TimeSpan.Zero;

    private async Task<TimeSpan?> AskAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        var answer = await client.LocalMemberListAsync(timeout, cancellationToken);
        return answer.IsOk || answer.Failure.Kind == GrpcFailureKind.Status ? time.Now() : null; // a refusal has come the way, too
    }
}
