using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// Describes a member that is stalled, is slow or delivers no watch events: the stall location, the evidence and the impact on the cluster.
/// </summary>
internal static class StallWords
{
    private const string Counted = "The member still counts toward quorum";

    /// <summary>Describes a member that does not complete writes.</summary>
    public static (string Summary, string Evidence) Of(EndpointVerdict endpoint, Round round)
    {
        var (probes, who) = (endpoint.Probes, Wording.Who(endpoint.Probes, round.View));
        return endpoint.Stall switch
        {
            StallSite.Apply => (
                $"{who} is not applying changes (apply_stalled)",
                $"it persists committed entries but does not apply them{Behind(probes)}. The likely cause is a large delete, a "
                + $"compaction or a slow CPU. {Clients(round)}. {Counted}"),
            StallSite.Defragmentation => (
                $"{who} is defragmenting its database",
                $"requests that need the backend are blocked until it finishes. {Clients(round)}. {Counted}"),
            StallSite.Log => Stalled("its raft index has stopped advancing, so a WAL write is likely blocked"),
            StallSite.Database => Stalled(
                "its metrics show WAL writes but no backend commits. The likely cause is a long transaction or the disk that holds the "
                + $"database. {Counted}"),
            StallSite.Disk => Stalled("its metrics show no WAL writes and no backend commits, so its disk is likely stalled"),
            StallSite.Backend => Stalled(
                $"its backend is blocked, likely by a defragmentation, a snapshot or the disk{Unasked(probes)}"),
            _ when !probes.Kind.SpeaksForAMember() => Stalled("its responses do not show where it is stalled"),
            _ when probes.Storage is { AnswersLeader: true } sight => Stalled(
                "its metrics show that it responds to the leader's heartbeats, but no entries reach its WAL. Large packets are likely "
                + (sight.ReadsWait ? "being dropped" : "being dropped, or its log output is blocked")),
            _ => Stalled("its responses do not show where it is stalled. The likely cause is its disk or the network to its peers"),
        };

        (string, string) Stalled(string where) =>
            ($"{who} is not completing writes (write_stalled)", Sentences(where, Failures(probes), Answers(probes), Clients(round)));
    }

    /// <summary>Describes a cluster in which every voting member persists entries and none applies them; otherwise null.</summary>
    public static string? OfAll(Round round) =>
        AllApplyNothing(round)
            ? $"all {round.View.Voters!.Count} members persist committed entries, but none applies them. The likely cause is a very "
                + "large delete or compaction, or slow CPUs. The cluster has quorum and a leader. Writes and linearizable reads are "
                + "blocked until the entries are applied"
            : null;

    /// <summary>Describes a cluster in which every voting member responds and none completes a write; otherwise null.</summary>
    public static string? OfNoneCommitted(Round round) =>
        round.View.Voters is { Count: > 1 } voters && voters.All(v => v.Endpoint?.Stall == StallSite.Unclear)
            ? $"all {voters.Count} members respond, but none completes writes. Large messages between the members are likely being "
                + "dropped, for example because a tunnel or an interface has the wrong MTU"
            : null;

    public static bool AllApplyNothing(Round round) =>
        round.View.Voters is { Count: > 1 } voters && voters.All(v => v.Endpoint?.Stall == StallSite.Apply);

    /// <summary>Describes a slow endpoint by the operation with the most skipped or timed-out probes.</summary>
    public static (string Summary, string Evidence) OfSlow(EndpointVerdict endpoint, Round round)
    {
        var worst = endpoint.Probes.Operations.Where(o => o.Operation != ProbeOperation.Watch)
            .MaxBy(o => o.Slots.Count(s => s.End is SlotEnd.Skipped or SlotEnd.TimedOut))!;
        var (skipped, late) = (worst.Slots.Count(s => s.End == SlotEnd.Skipped), worst.Slots.Count(s => s.End == SlotEnd.TimedOut));
        var lost = skipped == 0 ? $"{late} of the last {worst.Slots.Count} scheduled probes timed out"
            : $"{skipped} of the last {worst.Slots.Count} scheduled probes {(skipped == 1 ? "was" : "were")} skipped"
                + (late > 0 ? $" and {late} timed out" : "");
        var served = worst.Recent.TakeLast(OperationState.JudgedSlots).Where(p => p.Failure is null).Select(p => p.Duration).Order()
            .ToList();
        var median = served.Count > 0 ? $" (median {Wording.Of(served[served.Count / 2])})" : "";
        return (
            $"{Plural(worst.Operation)} through {Wording.Who(endpoint.Probes, round.View)} are slow{median}",
            Sentences(lost, endpoint.Probes.Kind.SpeaksForAMember() ? Counted : ""));
    }

    public static (string Summary, string Evidence) OfReads(EndpointVerdict endpoint, Round round) => (
        $"{Wording.Who(endpoint.Probes, round.View)} is not serving linearizable reads (read_stalled)",
        Sentences(
            "puts and serializable reads still succeed",
            Failures(endpoint.Probes),
            endpoint.Probes.Storage?.ReadsWait == true ? "Its metrics show that the leader does not respond to its read requests"
                : "Its log output is likely blocked, so check the process that reads its stderr",
            "Clients that read through this endpoint, such as an API server, hang",
            Counted));

    public static (string Summary, string Evidence) OfWatch(EndpointVerdict endpoint, Round round)
    {
        var watch = endpoint.Probes.Operation(ProbeOperation.Watch)!;
        var missing = watch.Slots.Reverse().TakeWhile(s => s.End != SlotEnd.Succeeded).Count();
        var events = missing >= OperationState.JudgedSlots ? $"none of the last {missing} expected events arrived"
            : $"the last {missing} expected events did not arrive";
        return (
            $"{Wording.Who(endpoint.Probes, round.View)} is not delivering watch events (watch_stalled)",
            $"{events} ({Wording.Failure(watch.Last!.Value)}). Put and get still succeed. Clients that watch through this endpoint, "
            + "such as an API server, see no changes");
    }

    /// <summary>The failed operations, grouped by outcome: <c>put and get timed out after 5.00 s</c>.</summary>
    public static string Failures(EndpointSnapshot probes) => Failures(probes, (operations, result) =>
        result.Failure == FailureReason.Timeout ? $"{Wording.List(operations)} timed out after {Wording.Of(result.Duration)}"
            : $"{Wording.List(operations)} failed ({Wording.Failure(result)})");

    /// <summary>The failed operations with the label of each reason: <c>put, get: timeout after 5.00 s</c>.</summary>
    public static string LabelledFailures(EndpointSnapshot probes) =>
        Failures(probes, (operations, result) => $"{string.Join(", ", operations)}: {Wording.LabelledFailure(result)}");

    private static string Failures(EndpointSnapshot probes, Func<IReadOnlyList<string>, ProbeResult, string> format)
    {
        var failed = probes.Operations.Select(o => o.Last).OfType<ProbeResult>()
            .Where(last => !last.Succeeded && last.Operation != ProbeOperation.Watch);
        var groups = failed.GroupBy(last => (last.Failure, last.Failure == FailureReason.Timeout ? "" : last.Detail));
        return string.Join("; ", groups.Select(g => format([.. g.Select(last => Wording.Of(last.Operation))], g.First())));
    }

    private static string Answers(EndpointSnapshot probes)
    {
        var answers = probes.Operations.Where(o => o.Last is { Succeeded: true } && o.Operation != ProbeOperation.Watch)
            .Select(o => Wording.Of(o.Operation)).ToList();
        return answers.Count == 0 ? "Member list requests still succeed"
            : $"{Wording.List(answers)} still {(answers.Count > 1 ? "succeed" : "succeeds")}";
    }

    /// <summary>Joins the nonempty sentences. The first one follows a colon, so it is not capitalized.</summary>
    private static string Sentences(string first, params IEnumerable<string> rest) =>
        first + string.Concat(rest.Where(text => text.Length > 0).Select(text => $". {char.ToUpperInvariant(text[0])}{text[1..]}"));

    private static string Clients(Round round) => round.Probes.Writable == true
        ? "Writes fail for clients that use only this endpoint, but succeed through other endpoints"
        : "Writes fail for clients that use only this endpoint";

    private static string Behind(EndpointSnapshot probes) => probes.Status is { } s && s.RaftIndex > s.RaftAppliedIndex
        ? $" ({s.RaftIndex - s.RaftAppliedIndex} {(s.RaftIndex - s.RaftAppliedIndex == 1 ? "entry" : "entries")} behind)"
        : "";

    private static string Unasked(EndpointSnapshot probes) =>
        probes.Storage?.Objection is { } objection ? $". Its metrics would show which, but they are unavailable ({objection})" : "";

    private static string Plural(ProbeOperation operation) => operation switch
    {
        ProbeOperation.Status => "status requests",
        var other => Wording.Of(other) + "s",
    };
}
