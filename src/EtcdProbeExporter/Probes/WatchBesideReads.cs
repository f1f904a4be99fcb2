using System.Threading.Channels;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// How long a watch waits while large ranges are read on its connection, which is how an API server uses etcd: one connection for each kind
/// of object. A member may send all of the answers first (etcd issue 15402), and a slow way has no room for both. Once a minute several
/// readers read keys under a configured prefix for two seconds, and the member is asked again and again to say on the watch how far it is.
/// What is read is not looked at.
/// </summary>
/// <param name="isDue">Whether the endpoint is one that watches can be had through.</param>
internal sealed partial class WatchBesideReads(RotatingLink link, string endpoint, ClusterContext cluster, Func<bool> isDue)
{
    /// <summary>Events take milliseconds. From here on they wait for something, and the more is read at once the longer.</summary>
    public static readonly TimeSpan Late = TimeSpan.FromSeconds(0.5);

    private const int Readers = 10;
    private const int MostReads = 50; // of each reader: small answers hold up nothing, however many there are

    private static readonly TimeSpan Every = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Reading = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan BeforeSecondLook = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);
    private static readonly WatchRequest HowFar = new() { ProgressRequest = new WatchProgressRequest() };

    private readonly ByteString _first = ByteString.CopyFromUtf8(cluster.Probe.ReadBesideWatch!);
    private int _keys = 500; // as kubectl's pages; fewer where that is more than a message may carry
    private bool _isLate;
    private readonly ILogger _logger = cluster.LoggerFactory.CreateLogger(LogCategories.Probing);
    private string? _objection;
    private long _delay = -1; // ticks: rounds read it on other threads

    /// <summary>The longest time that the watch waited; null: not known.</summary>
    public TimeSpan? Delay => Volatile.Read(ref _delay) is >= 0 and var ticks ? new TimeSpan(ticks) : null;

    /// <summary>The first key that does not begin with the prefix; a NUL where there is none: all keys from the prefix on.</summary>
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

    /// <summary>When it is due first: the members of a cluster are read one after the other.</summary>
    public TimeSpan First => Every * SlotSchedule.PhaseOf(endpoint);

    /// <summary>Returns after how long it is due again.</summary>
    public async Task<TimeSpan> LookAsync(CancellationToken cancellationToken)
    {
        var measured = isDue() ? await link.UseAnotherAsync(c => MeasureAsync(c, cancellationToken), takesLargeAnswers: true) : null;
        return measured is { } newest && !IsSettled(newest) ? BeforeSecondLook : Every;
    }

    /// <summary>One that is late may have met a busy moment: two in a row tell.</summary>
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

    /// <summary>Null: that told nothing.</summary>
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

            // Whatever comes was let through: an event as well as the answer.
            var next = stream.ReadAsync(over.Token).AsTask();
            if (await Task.WhenAny(next, Task.Delay(limit, cluster.Time, over.Token)) == next && !(await next).IsOk)
            {
                longest = null; // the watch has ended
                break;
            }

            longest = (cluster.Time.Now() - asked).AtLeast(longest ?? TimeSpan.Zero);
            await Task.Delay(Pause, cluster.Time, cancellationToken);
        }

        Told(await reading);
        var slowest = await elsewhere;
        await over.CancelAsync();

        // Where the member, or this process, was as slow on another connection, it is not the sharing.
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

    /// <summary>Returns why the member refuses it.</summary>
    private async Task<string?> ReadAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        var (began, end) = (cluster.Time.Now(), EndOf(_first));
        for (var i = 0; i < MostReads && cluster.Time.Now() - began < Reading; i++)
        {
            var keys = Volatile.Read(ref _keys);
            var page = await client.ReadRangeAsync(_first, end, keys, cluster.Probe.Timeout, cancellationToken);
            if (page.Failure is { Kind: GrpcFailureKind.Protocol, Code: StatusCode.ResourceExhausted } && keys > 1)
            {
                Interlocked.CompareExchange(ref _keys, keys / 2, keys); // larger than a message may be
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
