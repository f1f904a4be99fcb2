using EtcdProbeExporter.Campaign.Client;

namespace EtcdProbeExporter.Campaign.Truth;

/// <summary>Derives the endpoint states that the independent client's results justify, using latencies and etcd's error text.</summary>
internal static class Evidence
{
    /// <summary>
    /// The latency that may indicate an election. An election of a few hundred milliseconds delays a put by as much, and can fall between
    /// two Status polls.
    /// </summary>
    private static readonly TimeSpan Election = TimeSpan.FromMilliseconds(400);

    private static readonly string[] Silences = [.. States.Dead, .. States.Silent];
    private static readonly string[] Waits = [.. States.Stalled, .. States.NoLeader]; // etcd times out after 7 s.

    private static readonly (string Words, string[] States)[] Errors =
    [
        ("no leader", Waits),
        ("leader changed", Waits),
        ("timed out", Waits),
        ("deadline exceeded", Waits),
        ("space exceeded", States.Full),
        ("corrupt cluster", States.Corrupt),
        ("learner", States.Learner),
        ("too many requests", States.Overloaded),
        ("server stopped", Silences),
        ("unavailable", Silences),
        ("refused", Silences),
        ("closing", Silences),
    ];

    /// <summary>Returns whether etcd rejected the independent client's own credentials, which is no evidence about the member.</summary>
    public static bool IsOwnLogin(Sample sample) =>
        sample.Ending == Ending.Refused
            && (sample.Text.Contains("auth", StringComparison.Ordinal) || sample.Text.Contains("user name", StringComparison.Ordinal));

    /// <summary>Returns whether the sample is a write that did not fail during authentication.</summary>
    public static bool IsOfWrites(Sample sample) => sample.IsWrite && !IsOwnLogin(sample) && sample.Text != Sample.InLogin;

    /// <summary>Returns the states, other than healthy, that the samples justify.</summary>
    /// <param name="samples">The samples of one endpoint in one window.</param>
    /// <param name="timeout">The exporter's probe timeout. A request that takes half of it here may time out in the exporter.</param>
    public static HashSet<string> Explains(IReadOnlyList<Sample> samples, TimeSpan timeout)
    {
        var explained = new HashSet<string>();
        foreach (var sample in samples.Where(s => !IsOwnLogin(s)))
        {
            explained.UnionWith(Of(sample, timeout));
        }

        // A write that is merely slow does not justify a stalled state, because the exporter's write completed too.
        if (samples.Any(s => s.IsWrite && s.Ending is (Ending.Done or Ending.Silence) && IsTooLate(s, timeout)))
        {
            explained.UnionWith(States.Stalled);
        }

        // A write sent to a deposed leader never completes, even if the election was brief.
        if (samples.Select(s => s.Status).OfType<StatusAnswer>().Select(s => s.Term).Distinct().Count() > 1)
        {
            explained.UnionWith(Waits);
        }

        // When both writes and Status time out, a client cannot distinguish a hung member from a network outage or high RTT.
        if (samples.Any(s => s.IsWrite && IsTooLate(s, timeout)) && samples.Any(s => !s.IsWrite && IsTooLate(s, timeout)))
        {
            explained.UnionWith(States.Hangs);
        }

        return explained;
    }

    /// <summary>
    /// Returns whether the exporter may have had to skip ticks. A linearizable read waits for earlier writes to commit, so it can take
    /// twice as long as a slow write.
    /// </summary>
    /// <param name="samples">The samples of one endpoint in one window.</param>
    /// <param name="interval">The exporter's probe interval.</param>
    public static bool MayCostSlots(IReadOnlyList<Sample> samples, TimeSpan interval) => samples.Any(s => s.Duration >= interval / 2);

    /// <summary>Returns the periods in which consecutive writes timed out, with a successful write both before and after.</summary>
    public static IEnumerable<(TimeSpan From, TimeSpan To)> Hangs(IReadOnlyList<Sample> samples)
    {
        (TimeSpan From, TimeSpan To)? hang = null;
        var served = false;
        foreach (var write in samples.Where(IsOfWrites).OrderBy(s => s.Start))
        {
            if (write.Ending == Ending.Silence)
            {
                hang = (hang?.From ?? write.Start, write.End);
                continue;
            }

            if (write.Ending == Ending.Done && served && hang is { } ended)
            {
                yield return ended;
            }

            (hang, served) = (null, write.Ending == Ending.Done);
        }
    }

    /// <summary>Returns the start of the first write if all writes failed, or null if any succeeded or there were none.</summary>
    public static TimeSpan? NothingWrittenSince(IReadOnlyList<Sample> samples)
    {
        var writes = samples.Where(IsOfWrites).ToList();
        return writes.Count > 0 && writes.TrueForAll(s => s.Ending != Ending.Done) ? writes.Min(s => s.Start) : null;
    }

    /// <summary>Returns whether all requests succeeded quickly and the member had a leader throughout.</summary>
    public static bool IsCalm(IReadOnlyList<Sample> samples, TimeSpan timeout) =>
        samples.Any(s => s.IsWrite) && samples.All(s => s.Ending == Ending.Done && Of(s, timeout).Length == 0);

    /// <summary>Returns whether the request was slow enough that the exporter's equivalent may have timed out.</summary>
    public static bool IsTooLate(Sample sample, TimeSpan timeout) => sample.Ending == Ending.Silence || sample.Duration >= timeout * 0.8;

    private static string[] Of(Sample sample, TimeSpan timeout)
    {
        if (sample.Ending == Ending.Refused)
        {
            var known = Errors.FirstOrDefault(e => sample.Text.Contains(e.Words, StringComparison.OrdinalIgnoreCase));
            return known.States ?? States.Hangs;
        }

        if (sample.Ending == Ending.NoConnection)
        {
            return Silences;
        }

        List<string> states = [];
        if (sample.Ending == Ending.Silence || sample.Duration >= timeout / 2)
        {
            states.AddRange(sample.IsWrite ? States.Slow : [.. States.Slow, .. States.Defragmenting]);
        }

        if (sample.Ending == Ending.Silence || sample.Duration >= Election)
        {
            states.AddRange(States.NoLeader);
        }

        if (sample.Status is { } status)
        {
            states.AddRange(status.Leader == 0 ? Waits : []);
            states.AddRange(status.IsLearner ? States.Learner : []);
            states.AddRange(status.Errors.Contains("NOSPACE", StringComparison.Ordinal) ? States.Full : []);
            states.AddRange(status.Errors.Contains("CORRUPT", StringComparison.Ordinal) ? States.Corrupt : []);
        }

        return [.. states];
    }
}
