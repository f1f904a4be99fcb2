using EtcdProbeExporter.Campaign.Client;

namespace EtcdProbeExporter.Campaign.Truth;

/// <summary>Alerts of a fault: those that must come, and those that may.</summary>
internal sealed record Alerts(IReadOnlyList<string> Pages, IReadOnlyList<string> MayPage, IReadOnlyList<string> Tickets)
{
    public static readonly Alerts None = new([], [], []);

    /// <summary>Writes are refused for a reason that has a page of its own.</summary>
    public bool IsRefusal { get; init; }
}

/// <summary>
/// Which pages and tickets an episode had to bring, and which it might. A fault that was drawn says what follows from it while the cluster
/// goes on; whether it did, the independent client says. Pure.
/// </summary>
internal sealed record AlertJudge
{
    /// <summary>What is said of a cluster that takes no writes, or loses some.</summary>
    public static readonly string[] OfAnOutage =
        ["EtcdClusterWritesFailing", "EtcdClusterReadsFailing", "EtcdQuorumLost", "EtcdNoLeader", "EtcdWriteErrorBudgetBurn",
            "EtcdWriteLatencyBudgetBurn"];

    /// <summary>
    /// The members' disks are memory: where a commit is slow without a fault, the machine of the campaign stood still, and etcd says so.
    /// </summary>
    public static readonly string[] OfABusyMachine = ["EtcdBackendCommitSlow", "EtcdWalFsyncSlow"];

    /// <summary>An outage may page from here on: the error budget burns with three writes that fail.</summary>
    private static readonly TimeSpan Felt = TimeSpan.FromSeconds(1);

    /// <summary>What Prometheus and Alertmanager take, with time shortened.</summary>
    private static readonly TimeSpan Delivery = TimeSpan.FromSeconds(8);

    /// <summary>Of the faults that were done.</summary>
    public required IReadOnlyList<Alerts> Faults { get; init; }

    /// <summary>Pages that are right because of how far a fault went, such as the length of a delay.</summary>
    public IReadOnlyList<string> MayPage { get; init; } = [];

    /// <summary>Tickets that must come because of whom a fault was done to, while the others have a leader.</summary>
    public IReadOnlySet<string> Tickets { get; init; } = new HashSet<string>();

    /// <summary>The longest time without a write that was done through any member.</summary>
    public TimeSpan Outage { get; init; }

    /// <summary>Within which the exporter must have seen what is so; no <c>for</c> is shorter.</summary>
    public TimeSpan Bound { get; init; }

    /// <summary>
    /// Not every fault was done, or not in full, or nobody may know of it: then what is missing says nothing.
    /// </summary>
    public bool MayMiss { get; init; }

    /// <summary>
    /// Pages that must come. Where the cluster took no writes for so long that no election explains it, that page replaces all others.
    /// </summary>
    public IReadOnlyList<string> DemandedPages => MayMiss ? []
        : Outage < Bound || Faults.Any(f => f.IsRefusal) ? [.. Faults.SelectMany(f => f.Pages).Distinct()]
        : Outage > Bound + Bound + Delivery ? [OfAnOutage[0]]
        : [];

    public IReadOnlyList<string> DemandedTickets =>
        MayMiss ? [] : [.. Faults.SelectMany(f => f.Tickets).Concat(Outage < Bound ? Tickets : []).Distinct()];

    /// <summary>What came that must not, and what had to come and did not.</summary>
    public IEnumerable<string> Judge(IReadOnlyList<string> pages, IReadOnlyList<string> tickets)
    {
        var right = Faults.SelectMany(f => f.Pages.Concat(f.MayPage)).Concat(MayPage).Concat(Outage >= Felt ? OfAnOutage : []).ToHashSet();
        return
        [
            .. pages.Where(p => !right.Contains(p)).Select(p => $"alerts: page for {p} was not expected"),
            .. DemandedPages.Except(pages).Select(p => $"alerts: no page for {p}"),
            .. DemandedTickets.Except(tickets).Select(t => $"alerts: no ticket for {t}"),
        ];
    }

    /// <summary>The longest time in which no write was done through any endpoint.</summary>
    /// <param name="samples">Of all endpoints.</param>
    /// <param name="from">From when on it matters.</param>
    public static TimeSpan LongestOutage(IEnumerable<Sample> samples, TimeSpan from)
    {
        var (last, longest) = (from, TimeSpan.Zero);
        foreach (var end in samples.Where(s => s.IsWrite && s.Ending == Ending.Done && s.End > from).Select(s => s.End).Order())
        {
            (longest, last) = (end - last > longest ? end - last : longest, end);
        }

        return longest;
    }
}
