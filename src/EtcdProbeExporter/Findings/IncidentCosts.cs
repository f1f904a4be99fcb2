using EtcdProbeExporter.Common;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Findings;

/// <summary>The number of failed probe writes in a period, and the latency of the slowest acknowledged write.</summary>
internal readonly record struct WriteTally(long Failed, TimeSpan? Slowest)
{
    public WriteTally With(ProbeResult put) =>
        With(put.Succeeded ? new WriteTally(0, put.IsThrottled ? null : put.Duration) : new WriteTally(1, null));

    public WriteTally With(WriteTally other) => new(
        Failed + other.Failed, Slowest is null || other.Slowest > Slowest ? other.Slowest : Slowest);
}

/// <summary>
/// Keeps the write tallies of the last two minutes while no incident is open. Some faults are detected only after several ticks, so writes
/// fail before their incident opens. This class is not thread-safe.
/// </summary>
internal sealed class WritesBefore
{
    private readonly Queue<(TimeSpan At, WriteTally Writes)> _rounds = new();

    public WriteTally Sum => _rounds.Aggregate(default(WriteTally), (sum, round) => sum.With(round.Writes));

    public void Add(WriteTally writes, TimeSpan now)
    {
        while (_rounds.TryPeek(out var oldest) && now - oldest.At > IncidentFold.Longest)
        {
            _rounds.Dequeue();
        }

        _rounds.Enqueue((now, writes));
    }

    public void Clear() => _rounds.Clear();
}

/// <summary>Accumulates the impact of an incident on clients, one evaluation at a time.</summary>
/// <param name="Acknowledged">
/// During a write outage, the time of the last acknowledged write, or <see cref="DateTimeOffset.MinValue"/> if there never was one. Null if
/// writes succeed or their status is unknown.
/// </param>
internal readonly record struct IncidentCosts(IncidentCost Cost, DateTimeOffset? Acknowledged)
{
    /// <param name="since">What happened since the previous evaluation.</param>
    /// <param name="begins">Whether this is the first evaluation of the incident.</param>
    public IncidentCosts After(Round round, SinceLastRound since, bool begins)
    {
        var (seconds, acknowledged) = NotWritableFor(round, since.Elapsed);
        var slowest = Math.Max(Cost.SlowestWriteSeconds ?? 0, since.Writes.Slowest?.TotalSeconds ?? 0);
        return new IncidentCosts(
            new IncidentCost
            {
                WritesFailed = Cost.WritesFailed + since.Writes.Failed,
                NotWritableSeconds = seconds is { } known ? Math.Round(known, 3) : null,
                SlowestWriteSeconds = slowest > 0 ? Math.Round(slowest, 6) : null,
                Endpoints = Endpoints(round, since, begins),
            },
            acknowledged);
    }

    private List<EndpointCost> Endpoints(Round round, SinceLastRound since, bool begins)
    {
        var endpoints = Cost.Endpoints.ToList();
        foreach (var endpoint in round.Endpoints.Where(e => e.Traits.LosesWrites))
        {
            var label = endpoint.Label;
            var index = endpoints.FindIndex(e => e.Endpoint == label);
            var added = begins || HasBecome(since, label)
                ? round.At - IncidentFold.FirstSign(endpoint.Probes.Operations, null, round.Probes)
                : since.Elapsed;
            var seconds = (index < 0 ? 0 : endpoints[index].NotWritableSeconds) + added.TotalSeconds;
            var name = Wording.OwnNameOf(endpoint.Probes, round.View);
            var now = new EndpointCost
            {
                Endpoint = label,
                Member = name.Length == 0 && index >= 0 ? endpoints[index].Member : name,
                NotWritableSeconds = Math.Round(seconds, 3),
            };
            if (index >= 0)
            {
                endpoints[index] = now;
            }
            else if (endpoints.Count < IncidentFold.MostFaults)
            {
                endpoints.Add(now);
            }
        }

        return endpoints;
    }

    /// <summary>Whether the endpoint accepted writes until this evaluation.</summary>
    private static bool HasBecome(SinceLastRound since, string endpoint) => since.Events.Any(
        e => e.Kind == EventKind.State && e.Endpoint == endpoint
            && !(EnumLabels.Find<EndpointState>(e.Before) is { } before && StateTraits.Of(before).LosesWrites));

    /// <summary>
    /// Returns the total time without writes. Once the cluster probe's put has failed, the outage is measured from the last acknowledged
    /// write to the next. That probe tries every endpoint, so no other client could write either. The cluster is marked not writable only
    /// one interval plus one timeout after the last acknowledgment, which would miss short outages.
    /// </summary>
    private (double? Seconds, DateTimeOffset? Acknowledged) NotWritableFor(Round round, TimeSpan elapsed)
    {
        var probes = round.Probes;
        if (probes.Writable is not { } writable)
        {
            return (Cost.NotWritableSeconds, null);
        }

        var puts = probes.Endpoints.SelectMany(e => e.Operations).Concat(probes.Operations)
            .Where(o => o.Operation == ProbeOperation.Put).ToList();
        var acknowledged = puts.Select(o => o.LastSuccessAt).OfType<DateTimeOffset>().Where(at => at <= round.At).ToList();
        var (newest, seconds) = (acknowledged.Count > 0 ? acknowledged.Max() : DateTimeOffset.MinValue, Cost.NotWritableSeconds ?? 0);
        var put = probes.Last(ProbeOperation.Put);
        var fails = !writable || (put is { Succeeded: false } failed && probes.EndOf(failed) > newest);
        if (Acknowledged is { } last)
        {
            var next = acknowledged.Where(at => at > last).DefaultIfEmpty(round.At).Min();
            seconds += Math.Max(0, (elapsed - (round.At - next)).TotalSeconds);
            if (fails && newest <= last)
            {
                return (seconds, last);
            }
        }

        var since = round.At - newest <= IncidentFold.Longest ? newest : IncidentFold.FirstSign(puts, null, probes);
        return fails ? (seconds + (round.At - since).TotalSeconds, newest) : (seconds, null);
    }
}
