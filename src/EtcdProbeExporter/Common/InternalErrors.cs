namespace EtcdProbeExporter.Common;

/// <summary>
/// Where every unforeseen exception ends. It is a defect of this program, and the failure of one thing only: the probe, round, rotation or
/// request in which it was thrown. The way of such a failure:
/// <list type="number">
/// <item>What is foreseen (a peer that answers nonsense, a file that cannot be read) never throws beyond its edge: it is a value with a
/// reason. Only what was not foreseen comes here.</item>
/// <item>A probe's exception becomes the failure <c>internal</c> of that slot (<c>Probes/Probe</c>). What repeats hands anything else to
/// <see cref="Report"/> and goes on with its next turn (<c>Probes/SlotTimer</c>, <c>Common/LoopGroup</c>); a request is answered with 500
/// (<c>Web/Routes</c>).</item>
/// <item><see cref="Report"/> counts it (<c>etcd_probe_exporter_internal_errors_total{where}</c>) and logs it with its stack when it is
/// new, then once a minute with the number of repetitions. The alert is <c>EtcdProbeInternalError</c>, a ticket.</item>
/// </list>
/// What ends the process is all in <c>Host/ExporterHost</c>: a signal (exit code 0), an address that cannot be listened on (1), a
/// configuration that is refused at start (2). Safe for use by many threads.
/// </summary>
internal sealed partial class InternalErrors(TimeProvider time, ILogger logger)
{
    /// <summary>Different defects that the log distinguishes; more share one entry per part, so that memory stays bounded.</summary>
    private const int MostKinds = 64;

    private static readonly TimeSpan Silence = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<(ExporterPart, string), (long LoggedAt, long Times)> _known = [];
    private readonly long[] _counts = new long[EnumLabels.All<ExporterPart>().Count];

    /// <summary>How many were reported for this part since the start.</summary>
    public long Count(ExporterPart where) => Volatile.Read(ref _counts[(int)where]);

    /// <param name="what">What it was doing, for people: the endpoint, the path. No secrets.</param>
    public void Report(ExporterPart where, string what, Exception exception)
    {
        Interlocked.Increment(ref _counts[(int)where]);
        long repeated;
        lock (_lock)
        {
            var key = (where, _known.Count < MostKinds ? KindOf(exception) : "");
            repeated = _known.TryGetValue(key, out var last) ? last.Times + 1 : 0;
            if (repeated > 0 && time.GetElapsedTime(last.LoggedAt) < Silence)
            {
                _known[key] = last with { Times = repeated };
                return;
            }

            _known[key] = (time.GetTimestamp(), 0);
        }

        if (repeated == 0)
        {
            Log.First(logger, where.Label(), what, exception);
        }
        else
        {
            Log.Repeated(logger, where.Label(), what, repeated, exception.GetType().Name, exception.Message);
        }
    }

    // Its type and where it was thrown: the message may hold a port or a time and be another every time.
    private static string KindOf(Exception exception)
    {
        var stack = exception.StackTrace ?? "";
        var end = stack.IndexOf('\n', StringComparison.Ordinal);
        return $"{exception.GetType().FullName} {(end < 0 ? stack : stack[..end])}";
    }

    private static partial class Log
    {
        [LoggerMessage(301, LogLevel.Error, "internal error")]
        public static partial void First(ILogger logger, string where, string what, Exception exception);

        [LoggerMessage(302, LogLevel.Error, "internal error repeated")]
        public static partial void Repeated(ILogger logger, string where, string what, long times, string type, string error);
    }
}

/// <summary>The part of the exporter in which an unforeseen exception was caught; the label <c>where</c>.</summary>
internal enum ExporterPart
{
    /// <summary>One slot of put, get, get_local or status, of an endpoint or of the cluster, or of the member list.</summary>
    Probe,

    /// <summary>The watch of an endpoint, or an event that was due on it.</summary>
    Watch,

    /// <summary>Putting together and judging what is known of a cluster.</summary>
    Round,

    /// <summary>Replacing a connection by a fresh one.</summary>
    Link,

    /// <summary>Following the member list.</summary>
    Discovery,

    /// <summary>Comparing the members' hashes.</summary>
    Hash,

    /// <summary>Asking a member that hangs for its own metrics.</summary>
    Witness,

    /// <summary>Looking at the files of backups.</summary>
    Backup,

    /// <summary>A scrape of <c>/metrics</c>.</summary>
    Scrape,

    /// <summary>Any other HTTP request.</summary>
    Page,

    /// <summary>Loading the configuration again.</summary>
    Reload,

    /// <summary>Following what happens, and writing it down.</summary>
    History,
}

/// <summary>One thing that may fail by itself: where it counts, and what it is for people.</summary>
internal sealed record SupervisedPart(InternalErrors Errors, ExporterPart Where, string What)
{
    /// <summary>An unforeseen exception came out of it.</summary>
    public void Failed(Exception exception) => Errors.Report(Where, What, exception);

    /// <summary>
    /// Runs something whose failure must not stop what comes after it. Cancellation by <paramref name="cancellationToken"/> comes out.
    /// </summary>
    public async Task RunAsync(Func<CancellationToken, Task> body, CancellationToken cancellationToken)
    {
        try
        {
            await body(cancellationToken);
        }
        catch (Exception e) when (e is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            Failed(e);
        }
    }

    /// <summary>The same for something that does not wait.</summary>
    public void Run(Action body)
    {
        try
        {
            body();
        }
        catch (Exception e)
        {
            Failed(e);
        }
    }
}
