using EtcdProbeExporter.FaultInjection.Client;

namespace EtcdProbeExporter.FaultInjection.GroundTruth;

/// <summary>The alerts that a fault must trigger, and the additional pages that it may trigger.</summary>
internal sealed record FaultAlerts(IReadOnlyList<string> Pages, IReadOnlyList<string> AllowedPages, IReadOnlyList<string> Tickets)
{
    public static readonly FaultAlerts None = new([], [], []);

    /// <summary>Whether etcd rejects writes for a reason that has its own page, such as an alarm.</summary>
    public bool RejectsWrites { get; init; }
}

/// <summary>
/// Checks the pages and tickets of a trial. Each fault declares the alerts that it triggers while the cluster stays writable. The
/// independent client determines whether the cluster did stay writable.
/// </summary>
internal sealed record AlertChecker
{
    /// <summary>The pages that are allowed when some or all writes to the cluster fail.</summary>
    public static readonly string[] OutagePages =
        ["EtcdClusterWritesFailing", "EtcdClusterReadsFailing", "EtcdQuorumLost", "EtcdNoLeader", "EtcdWriteErrorBudgetBurn",
            "EtcdWriteLatencyBudgetBurn"];

    /// <summary>
    /// The pages that are allowed when the host stalled. Members keep their data in memory, so a slow commit without a fault is host lag.
    /// </summary>
    public static readonly string[] HostLagPages = ["EtcdBackendCommitSlow", "EtcdWalFsyncSlow"];

    /// <summary>The shortest outage that may page. Three failed writes are enough to trigger the error budget alert.</summary>
    private static readonly TimeSpan MinPagingOutage = TimeSpan.FromSeconds(1);

    /// <summary>The time allowed for Prometheus and Alertmanager to deliver an alert with the shortened rules.</summary>
    private static readonly TimeSpan DeliveryDelay = TimeSpan.FromSeconds(8);

    /// <summary>The expected alerts of each injected fault.</summary>
    public required IReadOnlyList<FaultAlerts> Faults { get; init; }

    /// <summary>Pages that are allowed because of the severity of a fault, such as the length of a delay.</summary>
    public IReadOnlyList<string> AllowedPages { get; init; } = [];

    /// <summary>
    /// Tickets that are required because of the member that a fault targeted, provided that the other members have a leader.
    /// </summary>
    public IReadOnlySet<string> Tickets { get; init; } = new HashSet<string>();

    /// <summary>The longest period without a successful write through any member.</summary>
    public TimeSpan OutageDuration { get; init; }

    /// <summary>The time within which the exporter must report a change. No rule's <c>for</c> is shorter.</summary>
    public TimeSpan Deadline { get; init; }

    /// <summary>Whether missing alerts are ignored, because not every fault was fully injected.</summary>
    public bool IgnoresMissingAlerts { get; init; }

    /// <summary>
    /// The pages that must be delivered. If the outage is too long to be an election, only the page for failing writes is required.
    /// </summary>
    public IReadOnlyList<string> RequiredPages => IgnoresMissingAlerts ? []
        : OutageDuration < Deadline || Faults.Any(f => f.RejectsWrites) ? [.. Faults.SelectMany(f => f.Pages).Distinct()]
        : OutageDuration > Deadline + Deadline + DeliveryDelay ? [OutagePages[0]]
        : [];

    public IReadOnlyList<string> RequiredTickets =>
        IgnoresMissingAlerts ? [] : [.. Faults.SelectMany(f => f.Tickets).Concat(OutageDuration < Deadline ? Tickets : []).Distinct()];

    /// <summary>Returns a message for each unexpected page and each missing page or ticket.</summary>
    public IEnumerable<string> Check(IReadOnlyList<string> pages, IReadOnlyList<string> tickets)
    {
        var allowed = Faults.SelectMany(f => f.Pages.Concat(f.AllowedPages)).Concat(AllowedPages)
            .Concat(OutageDuration >= MinPagingOutage ? OutagePages : []).ToHashSet();
        return
        [
            .. pages.Where(p => !allowed.Contains(p)).Select(p => $"alerts: page for {p} was not expected"),
            .. RequiredPages.Except(pages).Select(p => $"alerts: no page for {p}"),
            .. RequiredTickets.Except(tickets).Select(t => $"alerts: no ticket for {t}"),
        ];
    }

    /// <summary>Returns the longest period without a successful write through any endpoint.</summary>
    /// <param name="samples">The samples of all endpoints.</param>
    /// <param name="from">The time before which samples are ignored.</param>
    public static TimeSpan GetLongestOutage(IEnumerable<ClientSample> samples, TimeSpan from)
    {
        var (last, longest) = (from, TimeSpan.Zero);
        foreach (var end in samples.Where(s => s.IsWrite && s.Outcome == RequestOutcome.Succeeded && s.EndedAt > from)
            .Select(s => s.EndedAt).Order())
        {
            (longest, last) = (end - last > longest ? end - last : longest, end);
        }

        return longest;
    }
}
