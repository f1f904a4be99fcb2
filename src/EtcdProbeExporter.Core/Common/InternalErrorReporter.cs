using EtcdProbeExporter.Common.Scheduling;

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
