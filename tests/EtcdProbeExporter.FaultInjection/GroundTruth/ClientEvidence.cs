using EtcdProbeExporter.FaultInjection.Client;

namespace EtcdProbeExporter.FaultInjection.GroundTruth;

/// <summary>Derives the endpoint states that the independent client's results justify, using latencies and etcd's error text.</summary>
internal static class ClientEvidence
{
    /// <summary>
    /// The latency that may indicate an election. An election of a few hundred milliseconds delays a put by as much, and can fall between
    /// two Status polls.
    /// </summary>
    private static readonly TimeSpan MinElectionLatency = TimeSpan.FromMilliseconds(400);

    private static readonly string[] NoResponseStates = [.. StateSets.Unreachable, .. StateSets.Unresponsive];
    private static readonly string[] TimeoutStates = [.. StateSets.Stalled, .. StateSets.NoLeader]; // etcd times out after 7 s.

    private static readonly (string ErrorText, string[] States)[] StatesByError =
    [
        ("no leader", TimeoutStates),
        ("leader changed", TimeoutStates),
        ("timed out", TimeoutStates),
        ("deadline exceeded", TimeoutStates),
        ("space exceeded", StateSets.NoSpace),
        ("corrupt cluster", StateSets.Corrupt),
        ("learner", StateSets.Learner),
        ("too many requests", StateSets.Overloaded),
        ("server stopped", NoResponseStates),
        ("unavailable", NoResponseStates),
        ("refused", NoResponseStates),
        ("closing", NoResponseStates),
    ];

    /// <summary>Returns whether etcd rejected the independent client's own credentials, which is no evidence about the member.</summary>
    public static bool IsAuthFailure(ClientSample sample) =>
        sample.Outcome == RequestOutcome.Rejected
            && (sample.Error.Contains("auth", StringComparison.Ordinal) || sample.Error.Contains("user name", StringComparison.Ordinal));

    /// <summary>Returns whether the sample is a write that did not fail during authentication.</summary>
    public static bool IsWriteAttempt(ClientSample sample) =>
        sample.IsWrite && !IsAuthFailure(sample) && sample.Error != ClientSample.LoginTimeoutError;

    /// <summary>Returns the states, other than healthy, that the samples justify.</summary>
    /// <param name="samples">The samples of one endpoint in one window.</param>
    /// <param name="timeout">The exporter's probe timeout. A request that takes half of it here may time out in the exporter.</param>
    public static HashSet<string> GetJustifiedStates(IReadOnlyList<ClientSample> samples, TimeSpan timeout)
    {
        var justified = new HashSet<string>();
        foreach (var sample in samples.Where(s => !IsAuthFailure(s)))
        {
            justified.UnionWith(GetStatesForSample(sample, timeout));
        }

        // A write that is merely slow does not justify a stalled state, because the exporter's write completed too.
        if (samples.Any(s => s.IsWrite && s.Outcome is (RequestOutcome.Succeeded or RequestOutcome.TimedOut) && IsNearTimeout(s, timeout)))
        {
            justified.UnionWith(StateSets.Stalled);
        }

        // A write sent to a deposed leader never completes, even if the election was brief.
        if (samples.Select(s => s.Status).OfType<ObservedStatus>().Select(s => s.Term).Distinct().Count() > 1)
        {
            justified.UnionWith(TimeoutStates);
        }

        // When both writes and Status time out, a client cannot distinguish a hung member from a network outage or high RTT.
        if (samples.Any(s => s.IsWrite && IsNearTimeout(s, timeout)) && samples.Any(s => !s.IsWrite && IsNearTimeout(s, timeout)))
        {
            justified.UnionWith(StateSets.Hung);
        }

        return justified;
    }

    /// <summary>
    /// Returns whether the exporter may have had to skip ticks. A linearizable read waits for earlier writes to commit, so it can take
    /// twice as long as a slow write.
    /// </summary>
    /// <param name="samples">The samples of one endpoint in one window.</param>
    /// <param name="interval">The exporter's probe interval.</param>
    public static bool MaySkipTicks(IReadOnlyList<ClientSample> samples, TimeSpan interval) => samples.Any(s => s.Duration >= interval / 2);

    /// <summary>Returns the periods in which consecutive writes timed out, with a successful write both before and after.</summary>
    public static IEnumerable<(TimeSpan From, TimeSpan To)> FindWriteStalls(IReadOnlyList<ClientSample> samples)
    {
        (TimeSpan From, TimeSpan To)? stall = null;
        var lastSucceeded = false;
        foreach (var write in samples.Where(IsWriteAttempt).OrderBy(s => s.SentAt))
        {
            if (write.Outcome == RequestOutcome.TimedOut)
            {
                stall = (stall?.From ?? write.SentAt, write.EndedAt);
                continue;
            }

            if (write.Outcome == RequestOutcome.Succeeded && lastSucceeded && stall is { } ended)
            {
                yield return ended;
            }

            (stall, lastSucceeded) = (null, write.Outcome == RequestOutcome.Succeeded);
        }
    }

    /// <summary>Returns the start of the first write if all writes failed, or null if any succeeded or there were none.</summary>
    public static TimeSpan? GetWriteOutageStart(IReadOnlyList<ClientSample> samples)
    {
        var writes = samples.Where(IsWriteAttempt).ToList();
        return writes.Count > 0 && writes.TrueForAll(s => s.Outcome != RequestOutcome.Succeeded) ? writes.Min(s => s.SentAt) : null;
    }

    /// <summary>Returns whether all requests succeeded quickly and the member had a leader throughout.</summary>
    public static bool IsHealthy(IReadOnlyList<ClientSample> samples, TimeSpan timeout) =>
        samples.Any(s => s.IsWrite)
            && samples.All(s => s.Outcome == RequestOutcome.Succeeded && GetStatesForSample(s, timeout).Length == 0);

    /// <summary>Returns whether the request was slow enough that the exporter's equivalent may have timed out.</summary>
    public static bool IsNearTimeout(ClientSample sample, TimeSpan timeout) =>
        sample.Outcome == RequestOutcome.TimedOut || sample.Duration >= timeout * 0.8;

    private static string[] GetStatesForSample(ClientSample sample, TimeSpan timeout)
    {
        if (sample.Outcome == RequestOutcome.Rejected)
        {
            var known = StatesByError.FirstOrDefault(e => sample.Error.Contains(e.ErrorText, StringComparison.OrdinalIgnoreCase));
            return known.States ?? StateSets.Hung;
        }

        if (sample.Outcome == RequestOutcome.ConnectionFailed)
        {
            return NoResponseStates;
        }

        List<string> states = [];
        if (sample.Outcome == RequestOutcome.TimedOut || sample.Duration >= timeout / 2)
        {
            states.AddRange(sample.IsWrite ? StateSets.Slow : [.. StateSets.Slow, .. StateSets.Defragmenting]);
        }

        if (sample.Outcome == RequestOutcome.TimedOut || sample.Duration >= MinElectionLatency)
        {
            states.AddRange(StateSets.NoLeader);
        }

        if (sample.Status is { } status)
        {
            states.AddRange(status.Leader == 0 ? TimeoutStates : []);
            states.AddRange(status.IsLearner ? StateSets.Learner : []);
            states.AddRange(status.Errors.Contains("NOSPACE", StringComparison.Ordinal) ? StateSets.NoSpace : []);
            states.AddRange(status.Errors.Contains("CORRUPT", StringComparison.Ordinal) ? StateSets.Corrupt : []);
        }

        return [.. states];
    }
}
