namespace EtcdProbeExporter.Campaign.Truth;

/// <summary>
/// Checks problems other than endpoint states, such as failing leases and stale backups. The exporter must report each injected problem,
/// and no other problem before the first fault.
/// </summary>
internal sealed class TroubleJudge(Judged episode)
{
    /// <summary>The time that each problem took to be reported, or null if it never was.</summary>
    public IReadOnlyList<(Trouble Trouble, TimeSpan? Seen)> Detections { get; } =
    [
        .. episode.Ledger.Troubles
            .Select(trouble => (trouble, SeenAfter(episode, trouble)))
            .Where(d => d.Item2 is not null || d.trouble.To - d.trouble.From > d.trouble.Patience),
    ];

    public IEnumerable<Misjudgement> Judge()
    {
        var early = episode.Exporter.Looks.Where(l => l.Received < episode.Ledger.FirstFault)
            .SelectMany(l => l.Troubles.Except(episode.Ledger.Troubles.Select(t => t.What))
                .Select(what => new Misjudgement("cluster", what, "no problem before the first fault", l.Sent, l.Received)));
        var missed = Detections.Where(d => d.Seen is null)
            .Select(d => new Misjudgement("cluster", $"never reported {d.Trouble.What}", d.Trouble.What, d.Trouble.From, d.Trouble.To));
        return Misjudgement.Joined(early, TimeSpan.FromSeconds(1)).Concat(missed);
    }

    private static TimeSpan? SeenAfter(Judged episode, Trouble trouble) =>
        episode.Exporter.Looks.FirstOrDefault(l => l.Sent >= trouble.From && l.Sent <= trouble.To && l.Troubles.Contains(trouble.What))
            is { } look ? look.Received - trouble.From : null;
}
