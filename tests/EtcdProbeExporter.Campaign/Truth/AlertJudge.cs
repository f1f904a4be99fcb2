using EtcdProbeExporter.Campaign.Client;

namespace EtcdProbeExporter.Campaign.Truth;

/// <summary>The alerts that a fault must trigger, and the additional pages that it may trigger.</summary>
internal sealed record Alerts(IReadOnlyList<string> Pages, IReadOnlyList<string> MayPage, IReadOnlyList<string> Tickets)
{
    public static readonly Alerts None = new([], [], []);

    /// <summary>Whether etcd rejects writes for a reason that has its own page, such as an alarm.</summary>
    public bool IsRefusal { get; init; }
}

/// <summary>
/// Checks the pages and tickets of a trial. Each fault declares the alerts that it triggers while the cluster stays writable. The
/// independent client determines whether the cluster did stay writable.
/// </summary>
internal sealed record AlertJudge
{
    /// <summary>The pages that are allowed when some or all writes to the cluster fail.</summary>
    public static readonly string[] OfAnOutage =
        ["EtcdClusterWritesFailing", "EtcdClusterReadsFailing", "EtcdQuorumLost", "EtcdNoLeader", "EtcdWriteErrorBudgetBurn",
            "EtcdWriteLatencyBudgetBurn"];

    /// <summary>
    /// The pages that are allowed when the host stalled. Members keep their data in memory, so a slow commit without a fault is host lag.
    /// </summary>
    public static readonly string[] OfABusyMachine = ["EtcdBackendCommitSlow", "EtcdWalFsyncSlow"];

    /// <summary>The shortest outage that may page. Three failed writes are enough to trigger the error budget alert.</summary>
    private static readonly TimeSpan Felt = TimeSpan.FromSeconds(1);

    /// <summary>The time allowed for Prometheus and Alertmanager to deliver an alert with the shortened rules.</summary>
    private static readonly TimeSpan Delivery = TimeSpan.FromSeconds(8);

    /// <summary>The expected alerts of each injected fault.</summary>
    public required IReadOnlyList<Alerts> Faults { get; init; }

    /// <summary>Pages that are allowed because of the severity of a fault, such as the length of a delay.</summary>
    public IReadOnlyList<string> MayPage { get; init; } = [];

    /// <summary>
    /// Tickets that are required because of the member that a fault targeted, provided that the other members have a leader.
    /// </summary>
    public IReadOnlySet<string> Tickets { get; init; } = new HashSet<string>();

    /// <summary>The longest period without a successful write through any member.</summary>
    public TimeSpan Outage { get; init; }

    /// <summary>The time within which the exporter must report a change. No rule's <c>for</c> is shorter.</summary>
    public TimeSpan Bound { get; init; }

    /// <summary>Whether missing alerts are ignored, because not every fault was fully injected.</summary>
    public bool MayMiss { get; init; }

    /// <summary>
    /// The pages that must be delivered. If the outage is too long to be an election, only the page for failing writes is required.
    /// </summary>
    public IReadOnlyList<string> DemandedPages => MayMiss ? []
        : Outage < Bound || Faults.Any(f => f.IsRefusal) ? [.. Faults.SelectMany(f => f.Pages).Distinct()]
        : Outage > Bound + Bound + Delivery ? [OfAnOutage[0]]
        : [];

    public IReadOnlyList<string> DemandedTickets =>
        MayMiss ? [] : [.. Faults.SelectMany(f => f.Tickets).Concat(Outage < Bound ? Tickets : []).Distinct()];

    /// <summary>Returns a message for each unexpected page and each missing page or ticket.</summary>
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

    /// <summary>Returns the longest period without a successful write through any endpoint.</summary>
    /// <param name="samples">The samples of all endpoints.</param>
    /// <param name="from">The time before which samples are ignored.</param>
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
