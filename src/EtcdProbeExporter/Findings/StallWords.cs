using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// What is said of a member that hangs, is slow, or is deaf: where, by which evidence, and what follows for the cluster. Pure.
/// </summary>
internal static class StallWords
{
    private const string Counted = "the quorum still counts it";

    /// <summary>One sentence on a member that ends no writes.</summary>
    public static (string Summary, string Evidence) Of(EndpointVerdict endpoint, Round round)
    {
        var (probes, who) = (endpoint.Probes, Wording.Who(endpoint.Probes, round.View));
        return endpoint.Stall switch
        {
            StallSite.Apply =>
                ($"{who} applies no changes (apply_stalled). {Clients(round)}. Why", "it persists committed entries but does not apply "
                + $"them{Behind(probes)}: a large delete, compaction or a slow CPU; {Counted}"),
            StallSite.Defragmentation =>
                ($"{who} is defragmenting its database and answers nothing that needs it until that is done; {Counted}. {Clients(round)}",
                    ""),
            StallSite.Log => Stalled("its raft index stands still behind the others': a write to its log does not return"),
            StallSite.Database =>
                Stalled(
                    "its own metrics say that its log is written and its database is not: a long transaction, or the database's disk; "
                    + $"{Counted}"),
            StallSite.Disk => Stalled("its own metrics say that neither its log nor its database is written: its disk hangs as a whole"),
            StallSite.Backend => Stalled($"it hangs in its backend: defragmentation, snapshot or disk{Unasked(probes)}"),
            _ when !probes.Kind.SpeaksForAMember() => Stalled("its answers do not show where it hangs"),
            _ when probes.Storage is { AnswersLeader: true } sight => Stalled(
                "by its own metrics it answers the leader's heartbeats, and no entry reaches its log: large packets are lost"
                    + (sight.ReadsWait ? "" : ", or nobody takes the lines that it logs")),
            _ => Stalled("its answers do not show where it hangs: its disk, or it has lost its peers"),
        };

        // What hurts, why, and by which evidence.
        (string, string) Stalled(string where) =>
            ($"{who} completes no writes (write_stalled). {Clients(round)}. Why", $"{where}; {Failures(probes)}; {Answers(probes)}");
    }

    /// <summary>One sentence for all members, when every voter saves and none applies; null otherwise.</summary>
    public static string? OfAll(Round round) =>
        AllApplyNothing(round)
            ? $"all {round.View.Voters!.Count} members persist committed entries and none of them applies them: a request that deletes or "
                + "compacts very much, or slow CPUs; "
                + "a quorum and a leader are there, and writes and linearizable reads wait until it is done"
            : null;

    /// <summary>One sentence for all members, when every voter answers and no write through any of them ends.</summary>
    public static string? OfNoneCommitted(Round round) =>
        round.View.Voters is { Count: > 1 } voters && voters.All(v => v.Endpoint?.Stall == StallSite.Unclear)
            ? $"all {voters.Count} members answer, and no write through any of them ends: most likely large messages between them are "
                + "lost, as where the MTU of a tunnel or of one interface is wrong"
            : null;

    public static bool AllApplyNothing(Round round) =>
        round.View.Voters is { Count: > 1 } voters && voters.All(v => v.Endpoint?.Stall == StallSite.Apply);

    /// <summary><c>puts through m2 take 2.40 s, 3 of the last 10 slots were skipped</c>, of the operation that lost most.</summary>
    public static (string Summary, string Evidence) OfSlow(EndpointVerdict endpoint, Round round)
    {
        var worst = endpoint.Probes.Operations.Where(o => o.Operation != ProbeOperation.Watch)
            .MaxBy(o => o.Slots.Count(s => s.End is SlotEnd.Skipped or SlotEnd.TimedOut))!;
        var (skipped, late) = (worst.Slots.Count(s => s.End == SlotEnd.Skipped), worst.Slots.Count(s => s.End == SlotEnd.TimedOut));
        var lost = skipped == 0 ? $"{late} of the last {worst.Slots.Count} slots ran out of time"
            : $"{skipped} of the last {worst.Slots.Count} slots {(skipped == 1 ? "was" : "were")} skipped"
                + (late > 0 ? $" and {late} ran out of time" : "");
        var served = worst.Recent.TakeLast(OperationState.JudgedSlots).Where(p => p.Failure is null).Select(p => p.Duration).Order()
            .ToList();
        var take = served.Count > 0 ? $" take {Wording.Of(served[served.Count / 2])}, " : ": ";
        return ($"{Plural(worst.Operation)} through {Wording.Who(endpoint.Probes, round.View)}{take}{lost}",
            $"slow{(endpoint.Probes.Kind.SpeaksForAMember() ? $", and {Counted}" : "")}");
    }

    public static string OfReads(EndpointVerdict endpoint, Round round) =>
        $"{Wording.Who(endpoint.Probes, round.View)} answers no linearizable reads (read_stalled), and clients that read through it, such "
            + $"as an API server, hang. Puts and local reads through it are fine ({Failures(endpoint.Probes)}). "
            + (endpoint.Probes.Storage?.ReadsWait == true ? "By its own metrics the leader does not answer them"
                : "Most likely no process reads the member's log any more: see who holds the other end of its standard error")
            + $"; {Counted}";

    public static string OfWatch(EndpointVerdict endpoint, Round round)
    {
        var watch = endpoint.Probes.Operation(ProbeOperation.Watch)!;
        var missing = watch.Slots.Reverse().TakeWhile(s => s.End != SlotEnd.Succeeded).Count();
        var number = missing >= OperationState.JudgedSlots ? $"none of the last {missing} events" : $"the last {missing} events";
        return $"{Wording.Who(endpoint.Probes, round.View)} delivers no watch events (watch_stalled): put and get are fine, and "
            + $"{number} that were due on its watch "
                + $"{(missing >= OperationState.JudgedSlots ? "came" : "did not come")} ({Wording.Failure(watch.Last!.Value)}). Clients "
                + "that watch through it, such as an API server, see no changes";
    }

    /// <summary>Operations by what became of them: <c>put, get: timeout after 5.00 s</c>.</summary>
    public static string Failures(EndpointSnapshot probes) => Failures(probes, Wording.Failure);

    /// <summary>The same with the labels of the reasons.</summary>
    public static string LabelledFailures(EndpointSnapshot probes) => Failures(probes, Wording.LabelledFailure);

    private static string Failures(EndpointSnapshot probes, Func<ProbeResult, string> say)
    {
        var failed = probes.Operations.Select(o => o.Last).OfType<ProbeResult>()
            .Where(last => !last.Succeeded && last.Operation != ProbeOperation.Watch);
        var groups = failed.GroupBy(last => (last.Failure, last.Failure == FailureReason.Timeout ? "" : last.Detail));
        return string.Join(
            "; ", groups.Select(g => $"{string.Join(", ", g.Select(last => Wording.Of(last.Operation)))}: {say(g.First())}"));
    }

    private static string Answers(EndpointSnapshot probes)
    {
        var answers = probes.Operations.Where(o => o.Last is { Succeeded: true } && o.Operation != ProbeOperation.Watch)
            .Select(o => Wording.Of(o.Operation)).ToList();
        return $"{(answers.Count > 0 ? string.Join(" and ", answers) : "the member list")} still "
            + $"{(answers.Count > 1 ? "answer" : "answers")}";
    }

    private static string Clients(Round round) => round.Probes.Writable == true
        ? "Writes of clients that use only this endpoint fail, while writes through other endpoints succeed"
        : "Writes of clients that use only this endpoint fail";

    private static string Behind(EndpointSnapshot probes) => probes.Status is { } s && s.RaftIndex > s.RaftAppliedIndex
        ? $" ({s.RaftIndex - s.RaftAppliedIndex} {(s.RaftIndex - s.RaftAppliedIndex == 1 ? "entry" : "entries")} behind)"
        : "";

    private static string Unasked(EndpointSnapshot probes) =>
        probes.Storage?.Objection is { } objection ? $" (its own metrics, which would show it, cannot be read: {objection})" : "";

    private static string Plural(ProbeOperation operation) => operation switch
    {
        ProbeOperation.Status => "status calls",
        var other => Wording.Of(other) + "s",
    };
}
