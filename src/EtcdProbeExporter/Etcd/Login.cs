using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// Obtains and caches the auth token of one endpoint. All calls share the token until the member rejects it. Authentication costs etcd a
/// raft entry and a bcrypt hash, which takes tens of milliseconds of CPU, or seconds on a busy host. Concurrent callers therefore share one
/// attempt, and a rejected attempt is followed by a delay unless the password changes. If an attempt outlasts the call that started it, the
/// next call uses its token.
/// </summary>
/// <param name="password">Returns the current password. It must not throw.</param>
internal sealed class Login(string user, Func<string> password, TimeProvider time)
{
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromSeconds(5);

    /// <summary>The delay after a transient error, such as one caused by an election.</summary>
    private static readonly TimeSpan PauseAfterPassingError = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The timeout of one Authenticate call. etcd abandons a proposal after seven seconds, so waiting longer would not help.
    /// </summary>
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(10);

    /// <summary>
    /// The minimum time before a second attempt starts alongside one that is still pending. Quorum may have been restored in the meantime,
    /// and etcd drops proposals that were made without it.
    /// </summary>
    private static readonly TimeSpan ShortestPatience = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private TaskCompletionSource<(string? Token, GrpcFailure? Failure)>? _awaited;
    private int _newest;
    private long _begunAt;
    private string? _token;
    private GrpcFailure? _failure;
    private string? _refused;
    private long _failedAt;

    /// <summary>
    /// Returns the token, or the failure that prevented authentication. The token is empty if authentication is disabled.
    /// </summary>
    public async Task<(string? Token, GrpcFailure? Failure)> TokenAsync(
        GrpcConnection connection, TimeSpan timeout, CancellationToken cancellationToken)
    {
        if (_token is { } known)
        {
            return (known, null);
        }

        var started = time.GetTimestamp();
        while (timeout - time.GetElapsedTime(started) is { Ticks: > 0 } left)
        {
            try
            {
                var result = await LogInAsync(connection, timeout).WaitAsync(left, time, cancellationToken);
                if (result.Failure?.Kind != GrpcFailureKind.Deadline)
                {
                    return result;
                }
            }
            catch (TimeoutException)
            {
                break;
            }
        }

        return (null, GrpcFailure.DeadlineExceeded(timeout <= TimeSpan.Zero
            ? "the timeout expired before authentication started"
            : $"authentication timed out after {timeout.TotalSeconds:0.###}s"));
    }

    /// <summary>
    /// Discards <paramref name="token"/> if it is still the current token. Tokens are compared by reference, so pass the instance that
    /// <see cref="TokenAsync"/> returned.
    /// </summary>
    public void Reject(string token) => Interlocked.CompareExchange(ref _token, null, token);

    /// <summary>
    /// Returns whether the member rejected a call because of its token. The call had no effect, and re-authenticating may help.
    /// </summary>
    public static bool IsTokenRejected(GrpcFailure failure) =>
        failure.Kind == GrpcFailureKind.Status
        && (failure.Detail.StartsWith(EtcdErrors.InvalidAuthToken, StringComparison.Ordinal)
            || failure.Detail.StartsWith(EtcdErrors.AuthOldRevision, StringComparison.Ordinal)
            || failure.Detail.StartsWith(EtcdErrors.UserEmpty, StringComparison.Ordinal));

    private static TimeSpan PauseAfter(GrpcFailure failure) =>
        FailureReasons.Classify(failure) is FailureReason.Unauthenticated or FailureReason.PermissionDenied
            ? PauseAfterFailure
            : PauseAfterPassingError;

    /// <summary>Returns the result of the next attempt to complete, or the previous failure while its retry delay is in effect.</summary>
    private Task<(string? Token, GrpcFailure? Failure)> LogInAsync(GrpcConnection connection, TimeSpan timeout)
    {
        lock (_lock)
        {
            if (_token is { } fresh)
            {
                return Task.FromResult<(string?, GrpcFailure?)>((fresh, null));
            }

            if (_awaited is not null && time.GetElapsedTime(_begunAt) < timeout.AtLeast(ShortestPatience))
            {
                return _awaited.Task;
            }

            // A changed password skips the retry delay.
            if (_failure is { } recent && _refused == password() && time.GetElapsedTime(_failedAt) < PauseAfter(recent))
            {
                return Task.FromResult<(string?, GrpcFailure?)>((null, recent));
            }

            _awaited ??= new(TaskCreationOptions.RunContinuationsAsynchronously);
            _begunAt = time.GetTimestamp();
            _ = AuthenticateAsync(connection, ++_newest);
            return _awaited.Task;
        }
    }

    /// <summary>
    /// Makes one attempt. A token from any attempt completes all waiting calls, but only the latest attempt reports a failure.
    /// </summary>
    private async Task AuthenticateAsync(GrpcConnection connection, int number)
    {
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding); // Continue outside the caller's lock.
        try
        {
            var tried = password();
            var request = new AuthenticateRequest { Name = user, Password = tried };
            var methods = new Auth.AuthClient(connection.Invoker);
            var answer = await connection.UnaryAsync(methods.AuthenticateAsync, request, Longest, headers: null, CancellationToken.None);
            lock (_lock)
            {
                if (answer.IsOk || answer.Failure.Detail.StartsWith(EtcdErrors.AuthNotEnabled, StringComparison.Ordinal))
                {
                    // As in etcd's own client, a user name is not an error if authentication is disabled.
                    _token = answer.IsOk ? answer.Message.Token : "";
                    _failure = null;
                    End(waiting => waiting.SetResult((_token, null)));
                }
                else if (number == _newest)
                {
                    // An attempt that received no response can be retried immediately.
                    _failure = answer.Failure.Kind == GrpcFailureKind.Status ? answer.Failure : null;
                    _refused = tried;
                    _failedAt = time.GetTimestamp();
                    End(waiting => waiting.SetResult((null, answer.Failure)));
                }
            }
        }
        catch (Exception e)
        {
            lock (_lock)
            {
                End(waiting => waiting.SetException(e)); // This is a bug in the exporter. The caller's error boundary reports it.
            }
        }
    }

    private void End(Action<TaskCompletionSource<(string? Token, GrpcFailure? Failure)>> with)
    {
        if (_awaited is { } waiting)
        {
            _awaited = null;
            with(waiting);
        }
    }
}
