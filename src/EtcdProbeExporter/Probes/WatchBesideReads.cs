using System.Threading.Channels;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Measures how long a watch is delayed while large ranges are read on the same connection. The Kubernetes API server uses etcd this way,
/// with one connection per resource type. A member may send all range responses first (etcd issue 15402), and a slow network path may not
/// have the bandwidth for both.
/// </summary>
/// <remarks>
/// Once a minute, several readers read the keys under a configured prefix for two seconds while the watch repeatedly requests a progress
/// notification. The data that is read is discarded.
/// </remarks>
/// <param name="isDue">Returns whether the endpoint can currently serve watches.</param>
internal sealed partial class WatchBesideReads(RotatingLink link, string endpoint, ClusterContext cluster, Func<bool> isDue)
{
    /// <summary>
    /// The delay at which a watch is considered starved. Events normally take milliseconds, and the delay grows with the volume of
    /// concurrent reads.
    /// </summary>
    public static readonly TimeSpan Late = TimeSpan.FromSeconds(0.5);

    private const int Readers = 10;
    private const int MostReads = 50; // Small responses do not delay the watch, however many there are.

    private static readonly TimeSpan Every = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Reading = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan BeforeSecondLook = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);
    private static readonly WatchRequest HowFar = new() { ProgressRequest = new WatchProgressRequest() };

    private readonly ByteString _first = ByteString.CopyFromUtf8(cluster.Probe.ReadBesideWatch!);
    private int _keys = 500; // The page size that kubectl uses. It is halved if a response exceeds the message size limit.
    private bool _isLate;
    private readonly ILogger _logger = cluster.LoggerFactory.CreateLogger(LogCategories.Probing);
    private string? _objection;
    private long _delay = -1; // In TimeSpan ticks, so that evaluations can read it atomically on other threads.

    /// <summary>The longest watch delay in the latest confirmed measurement, or null if there is none.</summary>
    public TimeSpan? Delay => Volatile.Read(ref _delay) is >= 0 and var ticks ? new TimeSpan(ticks) : null;

    /// <summary>
    /// Returns the exclusive range end for a key prefix. If there is none, returns a NUL byte, which etcd interprets as the end of the
    /// keyspace.
    /// </summary>
    internal static ByteString EndOf(ByteString prefix)
    {
        var end = prefix.ToByteArray();
        var last = Array.FindLastIndex(end, b => b < byte.MaxValue);
        if (last < 0)
        {
            return ByteString.CopyFrom(0);
        }

        end[last]++;
        return ByteString.CopyFrom(end, 0, last + 1);
    }

    /// <summary>The delay before the first measurement. It staggers the members of a cluster.</summary>
    public TimeSpan First => Every * SlotSchedule.PhaseOf(endpoint);

    /// <summary>Runs one measurement. Returns the delay until the next one.</summary>
    public async Task<TimeSpan> LookAsync(CancellationToken cancellationToken)
    {
        var measured = isDue() ? await link.UseAnotherAsync(c => MeasureAsync(c, cancellationToken), takesLargeAnswers: true) : null;
        return measured is { } newest && !IsSettled(newest) ? BeforeSecondLook : Every;
    }

    /// <summary>
    /// Records a measurement and returns whether it is confirmed. A high delay must occur twice in a row, because a load spike can cause
    /// one.
    /// </summary>
    private bool IsSettled(TimeSpan newest)
    {
        var isSettled = newest < Late || _isLate;
        _isLate = newest >= Late;
        if (isSettled)
        {
            Volatile.Write(ref _delay, newest.Ticks);
        }

        return isSettled;
    }

    /// <summary>Returns the longest watch delay under read load, or null if the measurement was inconclusive.</summary>
    private async Task<TimeSpan?> MeasureAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        var questions = Channel.CreateUnbounded<WatchRequest>();
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var opened = await client.WatchAsync(
            cluster.Keys.Cluster, 0, cluster.Probe.Timeout, cancellationToken, questions.Reader.ReadAllAsync(over.Token));
        if (!opened.IsOk)
        {
            return null;
        }

        using var stream = opened.Message;
        var reading = ReadByAllAsync(client, cancellationToken);
        var elsewhere = WaitElsewhereAsync(reading, cancellationToken);
        var (longest, limit) = ((TimeSpan?)null, cluster.Probe.Timeout * 2);
        while (!reading.IsCompleted && !(longest >= limit))
        {
            var asked = cluster.Time.Now();
            questions.Writer.TryWrite(HowFar);

            // Any message shows that the stream is not blocked, whether it is an event or the progress notification.
            var next = stream.ReadAsync(over.Token).AsTask();
            if (await Task.WhenAny(next, Task.Delay(limit, cluster.Time, over.Token)) == next && !(await next).IsOk)
            {
                longest = null; // The watch stream has ended.
                break;
            }

            longest = (cluster.Time.Now() - asked).AtLeast(longest ?? TimeSpan.Zero);
            await Task.Delay(Pause, cluster.Time, cancellationToken);
        }

        Told(await reading);
        var slowest = await elsewhere;
        await over.CancelAsync();

        // If requests on another connection were similarly slow, the cause is the member or the exporter, not the shared connection.
        return _objection is not null || (longest >= Late && slowest >= longest / 2) ? null : longest;
    }

    private void Told(string? objection)
    {
        if (objection is not null && _objection is null)
        {
            Log.NotRead(_logger, cluster.Probe.ReadBesideWatch!, endpoint, cluster.Name, objection);
        }

        _objection = objection;
    }

    private async Task<string?> ReadByAllAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        var objections = await Task.WhenAll(Enumerable.Range(0, Readers).Select(_ => ReadAsync(client, cancellationToken)));
        return Array.Find(objections, o => o is not null);
    }

    /// <summary>Runs one reader. Returns the error if the member rejected a read, or null otherwise.</summary>
    private async Task<string?> ReadAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        var (began, end) = (cluster.Time.Now(), EndOf(_first));
        for (var i = 0; i < MostReads && cluster.Time.Now() - began < Reading; i++)
        {
            var keys = Volatile.Read(ref _keys);
            var page = await client.ReadRangeAsync(_first, end, keys, cluster.Probe.Timeout, cancellationToken);
            if (page.Failure is { Kind: GrpcFailureKind.Protocol, Code: StatusCode.ResourceExhausted } && keys > 1)
            {
                Interlocked.CompareExchange(ref _keys, keys / 2, keys); // The response exceeded the message size limit.
            }
            else if (page.Failure is { } failure)
            {
                return failure.Kind == GrpcFailureKind.Status ? failure.Detail : null;
            }
        }

        return null;
    }

    private async Task<TimeSpan> WaitElsewhereAsync(Task reading, CancellationToken cancellationToken)
    {
        var longest = TimeSpan.Zero;
        while (!reading.IsCompleted)
        {
            var asked = cluster.Time.Now();
            await link.UseAsync(c => c.GetAsync(cluster.Keys.Cluster, serializable: true, cluster.Probe.Timeout, cancellationToken));
            longest = (cluster.Time.Now() - asked).AtLeast(longest);
            await Task.Delay(Pause, cluster.Time, cancellationToken);
        }

        return longest;
    }

    private static partial class Log
    {
        [LoggerMessage(119, LogLevel.Warning, "range reads failed; watch delay under read load is not measured")]
        public static partial void NotRead(ILogger logger, string prefix, string endpoint, string cluster, string why);
    }
}
