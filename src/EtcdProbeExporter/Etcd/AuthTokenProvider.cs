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
/// <param name="getPassword">Returns the current password. It must not throw.</param>
internal sealed class AuthTokenProvider(string user, Func<string> getPassword, TimeProvider time)
{
    private static readonly TimeSpan DelayAfterRejection = TimeSpan.FromSeconds(5);

    /// <summary>The delay after a transient error, such as one caused by an election.</summary>
    private static readonly TimeSpan DelayAfterTransientError = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The timeout of one Authenticate call. etcd abandons a proposal after seven seconds, so waiting longer would not help.
    /// </summary>
    private static readonly TimeSpan AuthenticateTimeout = TimeSpan.FromSeconds(10);

    /// <summary>
    /// The minimum time before a second attempt starts alongside one that is still pending. Quorum may have been restored in the meantime,
    /// and etcd drops proposals that were made without it.
    /// </summary>
    private static readonly TimeSpan MinHedgeDelay = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private TaskCompletionSource<(string? Token, GrpcFailure? Failure)>? _pending;
    private int _latestAttempt;
    private long _attemptStartedAt;
    private string? _token;
    private GrpcFailure? _failure;
    private string? _failedPassword;
    private long _failedAt;

    /// <summary>
    /// Returns the token, or the failure that prevented authentication. The token is empty if authentication is disabled.
    /// </summary>
    public async Task<(string? Token, GrpcFailure? Failure)> GetTokenAsync(
        GrpcConnection connection, TimeSpan timeout, CancellationToken cancellationToken)
    {
        if (_token is { } cached)
        {
            return (cached, null);
        }

        var startedAt = time.GetTimestamp();
        while (timeout - time.GetElapsedTime(startedAt) is { Ticks: > 0 } remaining)
        {
            try
            {
                var result = await StartOrJoinAttemptAsync(connection, timeout).WaitAsync(remaining, time, cancellationToken);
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
    /// <see cref="GetTokenAsync"/> returned.
    /// </summary>
    public void Invalidate(string token) => Interlocked.CompareExchange(ref _token, null, token);

    /// <summary>
    /// Returns whether the member rejected a call because of its token. The call had no effect, and re-authenticating may help.
    /// </summary>
    public static bool IsTokenRejected(GrpcFailure failure) =>
        failure.Kind == GrpcFailureKind.Status
        && (failure.Detail.StartsWith(EtcdErrors.InvalidAuthToken, StringComparison.Ordinal)
            || failure.Detail.StartsWith(EtcdErrors.AuthOldRevision, StringComparison.Ordinal)
            || failure.Detail.StartsWith(EtcdErrors.UserEmpty, StringComparison.Ordinal));

    private static TimeSpan GetRetryDelay(GrpcFailure failure) =>
        FailureReasons.Classify(failure) is FailureReason.Unauthenticated or FailureReason.PermissionDenied
            ? DelayAfterRejection
            : DelayAfterTransientError;

    /// <summary>Returns the result of the next attempt to complete, or the previous failure while its retry delay is in effect.</summary>
    private Task<(string? Token, GrpcFailure? Failure)> StartOrJoinAttemptAsync(GrpcConnection connection, TimeSpan timeout)
    {
        lock (_lock)
        {
            if (_token is { } fresh)
            {
                return Task.FromResult<(string?, GrpcFailure?)>((fresh, null));
            }

            if (_pending is not null && time.GetElapsedTime(_attemptStartedAt) < timeout.AtLeast(MinHedgeDelay))
            {
                return _pending.Task;
            }

            // A changed password skips the retry delay.
            if (_failure is { } recent && _failedPassword == getPassword() && time.GetElapsedTime(_failedAt) < GetRetryDelay(recent))
            {
                return Task.FromResult<(string?, GrpcFailure?)>((null, recent));
            }

            _pending ??= new(TaskCreationOptions.RunContinuationsAsynchronously);
            _attemptStartedAt = time.GetTimestamp();
            _ = AuthenticateAsync(connection, ++_latestAttempt);
            return _pending.Task;
        }
    }

    /// <summary>
    /// Makes one attempt. A token from any attempt completes all waiting calls, but only the latest attempt reports a failure.
    /// </summary>
    private async Task AuthenticateAsync(GrpcConnection connection, int attempt)
    {
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding); // Continue outside the caller's lock.
        try
        {
            var password = getPassword();
            var request = new AuthenticateRequest { Name = user, Password = password };
            var authClient = new Auth.AuthClient(connection.Invoker);
            var response = await connection.UnaryAsync(
                authClient.AuthenticateAsync, request, AuthenticateTimeout, headers: null, CancellationToken.None);
            lock (_lock)
            {
                if (response.IsOk || response.Failure.Detail.StartsWith(EtcdErrors.AuthNotEnabled, StringComparison.Ordinal))
                {
                    // As in etcd's own client, a user name is not an error if authentication is disabled.
                    _token = response.IsOk ? response.Message.Token : "";
                    _failure = null;
                    CompletePending(pending => pending.SetResult((_token, null)));
                }
                else if (attempt == _latestAttempt)
                {
                    // An attempt that received no response can be retried immediately.
                    _failure = response.Failure.Kind == GrpcFailureKind.Status ? response.Failure : null;
                    _failedPassword = password;
                    _failedAt = time.GetTimestamp();
                    CompletePending(pending => pending.SetResult((null, response.Failure)));
                }
            }
        }
        catch (Exception e)
        {
            lock (_lock)
            {
                // This is a bug in the exporter. The caller's error boundary reports it.
                CompletePending(pending => pending.SetException(e));
            }
        }
    }

    private void CompletePending(Action<TaskCompletionSource<(string? Token, GrpcFailure? Failure)>> complete)
    {
        if (_pending is { } pending)
        {
            _pending = null;
            complete(pending);
        }
    }
}
