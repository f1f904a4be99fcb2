using System.ComponentModel;

namespace EtcdProbeExporter.Incidents.Tracking;

/// <summary>Served by <c>/api/v1/incidents</c>, so that a reader can tell a period without incidents from one without data.</summary>
[Description("The period in which a cluster's writes were probed, and for which all its incidents are retained.")]
internal sealed record Coverage
{
    public const int MaxGaps = 500;

    [Description("Name of the cluster.")]
    public required string Cluster { get; init; }

    [Description("Start of the period (RFC 3339). Earlier incidents may be missing.")]
    public required DateTimeOffset Since { get; init; }

    [Description("When writes were last probed (RFC 3339). Null if they still are.")]
    public DateTimeOffset? Until { get; init; }

    [Description("Times when the exporter was stopped or paused, or could not test writes, oldest first.")]
    public IReadOnlyList<CoverageGap> Gaps { get => field ?? []; init; }

    /// <summary>The coverage before the current period of observation and the start of that period, or null if it is the first.</summary>
    private (Coverage Earlier, DateTimeOffset At)? Resumed { get; init; }

    /// <summary>Returns the coverage once writes are no longer observed.</summary>
    public Coverage Suspend(DateTimeOffset at)
    {
        if (Until is not null)
        {
            return this;
        }

        return Resumed is var (earlier, resumedAt) ? earlier.AddPeriod(resumedAt, at) : this with { Until = at > Since ? at : Since };
    }

    /// <summary>Returns the coverage of a cluster whose writes are observed from the given time.</summary>
    public Coverage Resume(DateTimeOffset at) =>
        Until is null ? this : AddPeriod(at, DateTimeOffset.MaxValue) with { Until = null, Resumed = (this, at) };

    /// <summary>Returns the coverage without the time before the given one.</summary>
    public Coverage DropBefore(DateTimeOffset at) =>
        at > Since ? this with { Since = at, Gaps = [.. Gaps.Where(gap => gap.Until > at)] } : this;

    /// <summary>
    /// Adds an observed period to a suspended coverage. After a clock has been corrected, the period can lie before others. If there are
    /// too many gaps, the closest two become one.
    /// </summary>
    private Coverage AddPeriod(DateTimeOffset from, DateTimeOffset to)
    {
        if (to <= from)
        {
            return this;
        }

        CoverageGap[] around = [new() { Since = to, Until = Since }, new() { Since = Until!.Value, Until = from }];
        var before = Gaps.Select(gap => gap.Until > from ? gap with { Until = from } : gap);
        var after = Gaps.Select(gap => gap.Since < to ? gap with { Since = to } : gap);
        var gaps = before.Concat(around).Concat(after).Where(gap => gap.Since < gap.Until).ToList();
        if (gaps.Count > MaxGaps)
        {
            var index = Enumerable.Range(0, MaxGaps).MinBy(i => gaps[i + 1].Since - gaps[i].Until);
            gaps[index] = gaps[index] with { Until = gaps[index + 1].Until };
            gaps.RemoveAt(index + 1);
        }

        return this with { Since = from < Since ? from : Since, Until = to > Until ? to : Until, Gaps = gaps };
    }
}

[Description("A time in which the exporter did not observe whether a cluster accepted writes.")]
internal sealed record CoverageGap
{
    [Description("Start of the gap (RFC 3339).")]
    public required DateTimeOffset Since { get; init; }

    [Description("End of the gap (RFC 3339).")]
    public required DateTimeOffset Until { get; init; }
}
