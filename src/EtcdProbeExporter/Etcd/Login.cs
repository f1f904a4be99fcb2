using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// The auth token of one endpoint: fetched once, shared by all calls, fetched anew when the member rejects it. A login costs etcd a bcrypt
/// (tens of milliseconds of CPU, seconds where there is none to spare) and a raft entry, so there is one at a time, and after one that etcd
/// refused a pause, for as long as the password stays the same. One that outlasts the call that wanted it still serves the next.
/// </summary>
/// <param name="password">The password at this moment; throws nothing.</param>
internal sealed class Login(string user, Func<string> password, TimeProvider time)
{
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromSeconds(5);

    /// <summary>After an error that may be over at any moment, such as an election.</summary>
    private static readonly TimeSpan PauseAfterPassingError = TimeSpan.FromSeconds(1);

    /// <summary>What etcd did not answer by then, it will not: it gives a raft entry up after seven seconds.</summary>
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Not more often is another login begun beside one that is silent: a quorum may have come back since, and etcd forgets what was
    /// proposed to none.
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

    /// <summary>The token (empty when the cluster has auth switched off) or why there is none.</summary>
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
    /// Forgets <paramref name="token"/>, as <see cref="TokenAsync"/> returned it, if it is still the current one: the same object.
    /// </summary>
    public void Reject(string token) => Interlocked.CompareExchange(ref _token, null, token);

    /// <summary>Whether a member refused a call because of its token: nothing was done, and a new login may help.</summary>
    public static bool IsTokenRejected(GrpcFailure failure) =>
        failure.Kind == GrpcFailureKind.Status
        && (failure.Detail.StartsWith(EtcdErrors.InvalidAuthToken, StringComparison.Ordinal)
            || failure.Detail.StartsWith(EtcdErrors.AuthOldRevision, StringComparison.Ordinal)
            || failure.Detail.StartsWith(EtcdErrors.UserEmpty, StringComparison.Ordinal));

    private static TimeSpan PauseAfter(GrpcFailure failure) =>
        FailureReasons.Classify(failure) is FailureReason.Unauthenticated or FailureReason.PermissionDenied
            ? PauseAfterFailure
            : PauseAfterPassingError;

    /// <summary>What the next login that ends brings, or what the last one ended with while its pause lasts.</summary>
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

            // A new password is worth a try at once.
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

    /// <summary>Whichever login brings a token serves all calls; why there is none, the newest one says.</summary>
    private async Task AuthenticateAsync(GrpcConnection connection, int number)
    {
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding); // out of the lock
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
                    // As etcd's own client does: a user name is harmless where auth is off.
                    _token = answer.IsOk ? answer.Message.Token : "";
                    _failure = null;
                    End(waiting => waiting.SetResult((_token, null)));
                }
                else if (number == _newest)
                {
                    // A login without an answer is tried again at once.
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
                End(waiting => waiting.SetException(e)); // a defect of ours, for the supervisor of the call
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
