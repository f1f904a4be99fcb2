namespace EtcdProbeExporter.Common;

/// <summary>
/// Counts and logs unexpected exceptions. Such an exception is a bug in the exporter, and it fails only the probe, evaluation, connection
/// rotation or request that threw it. This class is thread-safe.
/// </summary>
/// <remarks>
/// Errors are handled as follows:
/// <list type="number">
/// <item>Expected failures, such as an invalid response or an unreadable file, are returned as values with a reason. They never reach this
/// class.</item>
/// <item>An exception in a probe fails that tick with the reason <c>internal</c> (<c>ScheduledProbe</c>). Other periodic work passes the
/// exception to <see cref="Report"/> and continues with its next iteration (<c>ProbeScheduler</c>, <see cref="LoopGroup"/>). An HTTP
/// request gets a 500 response (<c>Routes</c>).</item>
/// <item><see cref="Report"/> increments <c>etcd_probe_exporter_internal_errors_total{where}</c>. It logs the first occurrence with a stack
/// trace, and later ones at most once a minute with a repeat count. The <c>EtcdProbeInternalError</c> alert opens a ticket.</item>
/// </list>
/// Only these conditions end the process (see <c>ExporterHost</c>): a signal (exit code 0), a listen address that cannot be bound (1), and
/// an invalid configuration at startup (2).
/// </remarks>
internal sealed partial class InternalErrorReporter(TimeProvider time, ILogger logger)
{
    /// <summary>The number of distinct errors to track. Beyond it, errors share one entry per component to bound memory use.</summary>
    private const int MaxDistinctErrors = 64;

    private static readonly TimeSpan RepeatLogInterval = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<(ExporterComponent, string), (long LoggedAt, long Repeats)> _seen = [];
    private readonly long[] _counts = new long[EnumLabels.All<ExporterComponent>().Count];

    /// <summary>Gets the number of errors reported for a component since startup.</summary>
    public long GetCount(ExporterComponent component) => Volatile.Read(ref _counts[(int)component]);

    /// <summary>Counts an unexpected exception and logs it, unless the same error was logged within the last minute.</summary>
    /// <param name="description">A description of the failed operation, such as its endpoint or path. It must not contain secrets.</param>
    public void Report(ExporterComponent component, string description, Exception exception)
    {
        Interlocked.Increment(ref _counts[(int)component]);
        long repeats;
        lock (_lock)
        {
            var key = (component, _seen.Count < MaxDistinctErrors ? GetFingerprint(exception) : "");
            repeats = _seen.TryGetValue(key, out var last) ? last.Repeats + 1 : 0;
            if (repeats > 0 && time.GetElapsedTime(last.LoggedAt) < RepeatLogInterval)
            {
                _seen[key] = last with { Repeats = repeats };
                return;
            }

            _seen[key] = (time.GetTimestamp(), 0);
        }

        if (repeats == 0)
        {
            Log.InternalError(logger, component.Label(), description, exception);
        }
        else
        {
            Log.InternalErrorRepeated(logger, component.Label(), description, repeats, exception.GetType().Name, exception.Message);
        }
    }

    // Identifies an error by its type and throw site. The message is excluded because it may contain a port or a timestamp.
    private static string GetFingerprint(Exception exception)
    {
        var stack = exception.StackTrace ?? "";
        var end = stack.IndexOf('\n', StringComparison.Ordinal);
        return $"{exception.GetType().FullName} {(end < 0 ? stack : stack[..end])}";
    }

    private static partial class Log
    {
        [LoggerMessage(301, LogLevel.Error, "internal error")]
        public static partial void InternalError(ILogger logger, string where, string what, Exception exception);

        [LoggerMessage(302, LogLevel.Error, "internal error repeated")]
        public static partial void InternalErrorRepeated(ILogger logger, string where, string what, long times, string type, string error);
    }
}

/// <summary>
/// The component in which an unexpected exception was caught. The member names are the public values of the <c>where</c> label and must not
/// change.
/// </summary>
internal enum ExporterComponent
{
    /// <summary>
    /// One tick of a put, get, get_local or status probe (of an endpoint or of the cluster), or of the member list probe.
    /// </summary>
    Probe,

    /// <summary>The watch on an endpoint, or the check for an event that it should deliver.</summary>
    Watch,

    /// <summary>The evaluation of the cluster state.</summary>
    Round,

    /// <summary>Connection management, such as connection rotation and credential reloads.</summary>
    Link,

    /// <summary>Member list discovery.</summary>
    Discovery,

    /// <summary>The comparison of the members' hashes.</summary>
    Hash,

    /// <summary>A fetch of a member's own metrics, for example to diagnose a stall.</summary>
    Witness,

    /// <summary>The listing of backup files.</summary>
    Backup,

    /// <summary>A scrape of <c>/metrics</c>.</summary>
    Scrape,

    /// <summary>Any other HTTP request.</summary>
    Page,

    /// <summary>A configuration reload.</summary>
    Reload,

    /// <summary>Updates of the history and writes to the journal.</summary>
    History,
}

/// <summary>Contains the unexpected exceptions of one unit of work, and reports them with its component and description.</summary>
internal sealed record ErrorBoundary(InternalErrorReporter Errors, ExporterComponent Component, string Description)
{
    /// <summary>Reports an unexpected exception that the caller caught.</summary>
    public void Report(Exception exception) => Errors.Report(Component, Description, exception);

    /// <summary>
    /// Runs an operation and reports any exception instead of throwing it. Only cancellation through <paramref name="cancellationToken"/>
    /// propagates.
    /// </summary>
    public async Task RunAsync(Func<CancellationToken, Task> body, CancellationToken cancellationToken)
    {
        try
        {
            await body(cancellationToken);
        }
        catch (Exception e) when (e is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            Report(e);
        }
    }

    /// <summary>Runs a synchronous operation and reports any exception instead of throwing it.</summary>
    public void Run(Action body)
    {
        try
        {
            body();
        }
        catch (Exception e)
        {
            Report(e);
        }
    }
}
