using EtcdProbeExporter.Diagnostics.Model;

namespace EtcdProbeExporter.Incidents.Tracking;

/// <summary>
/// Builds the headline of an incident from its rows. While a fault is ongoing, the headline describes only the present. Afterward, it names
/// each distinct fault once, in the order in which they began.
/// </summary>
internal static class IncidentHeadline
{
    public const int MaxLiveSentences = 3;

    private const int MaxListed = 3;

    /// <summary>The probes of different endpoints notice one event up to this far apart.</summary>
    private static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(FaultEvidence.HoldSeconds);

    public static string Format(Incident incident) => incident.HasOngoingFault ? FormatLive(incident) : FormatPast(incident);

    /// <param name="isSingleEvaluation">Whether the faults may have begun long before the first probe.</param>
    public static string FormatLive(Incident incident, int maxSentences = MaxLiveSentences, bool isSingleEvaluation = false)
    {
        var cause = incident.Cause;
        var ongoing = incident.Faults.Where(row => row is { Until: null, IsInQuietPeriod: false, Endpoint: not null }).ToList();

        // The gateway of a member that is down may work again after its restart.
        var failing = ongoing.Where(row => row.FailsWrites).Select(row => row.Endpoint).ToHashSet();
        ongoing.RemoveAll(row => row.Definition.Kind == CauseKind.JsonGateway && failing.Contains(row.Endpoint));
        var groups = Group([cause, .. ongoing.Where(row => row != cause && IsNamed(row, ongoing))]);
        var clauses = groups.Take(MaxListed).SelectMany(group => Describe(group, incident)).ToList();
        if (groups.Count > MaxListed)
        {
            clauses.Add("there are more faults");
        }

        // The text of a degradation has its figures.
        var faults = groups.Count == 1 && cause.Definition.IsDegradation ? cause.Text : JoinClauses(clauses);
        return JoinSentences([faults, .. ImpactSentences.DescribePresent(incident, isSingleEvaluation).TakeLast(maxSentences - 1)]);
    }

    /// <summary>Describes one row in a few words.</summary>
    public static string Summarize(Fault row, Incident incident)
    {
        if (row.IsQuoted)
        {
            return row.Text;
        }

        if (row.IsGatewayOutage)
        {
            return row.Until is null ? "No JSON gateway works" : "No JSON gateway worked";
        }

        var subject = row.Subject is { } name ? DisplayFormat.FormatSubject(name, incident.Cluster) : "The cluster";
        return $"{subject} {(row.Until is null ? row.Definition.PresentTense : row.Definition.PastTense)}";
    }

    private static string FormatPast(Incident incident)
    {
        var cause = incident.Cause;
        var groups = Group(incident.Faults.Where(row => row == cause || IsNamed(row, incident.Faults)).OrderBy(row => row.Since));

        // The outage follows the faults in whose period it lies, so that it is not read as the result of a later one.
        var outageEnd = incident.Outages?.Max(outage => outage.Until);
        var byIsLater = groups.ToLookup(group => group[0].Since > outageEnd, group => JoinClauses([.. Describe(group, incident)]));
        return JoinSentences([.. byIsLater[false], .. ImpactSentences.DescribePast(incident), .. byIsLater[true]]);
    }

    /// <summary>A symptom of another row is not named, and the impact has its own sentences.</summary>
    private static bool IsNamed(Fault row, IReadOnlyList<Fault> rows) =>
        row is { HasKnownCause: true, IsGatewayOutage: false, Definition.Specificity: not Specificity.Consequence }
        && (row.Definition.IsDegradation || !rows.Any(other => other != row && Explains(other, row)));

    private static bool Explains(Fault other, Fault row)
    {
        var isLinked = other.Endpoint == row.Endpoint || row.Since <= other.Since + Tolerance;
        var isWithin = row.Since >= other.Since - Tolerance && !(row.Until > other.Until + Tolerance);
        return isLinked && isWithin && other.Definition switch
        {
            // A symptom has a row only until the degradation is diagnosed, which for a stalled fsync is afterward.
            { IsDegradation: true } => row is { Until: not null, Definition.Symptom: not SymptomKind.None },
            { Kind: CauseKind.JsonGateway } => false,
            var root when row.Definition.Specificity == Specificity.Vague => other.IsCause || root.Specificity == Specificity.Specific,

            // A member can pass briefly through another state, as when a defragmentation first looks like a blocked backend.
            _ => other.IsCause && other.Endpoint == row.Endpoint && other.State != row.State && row.Until - row.Since < Tolerance,
        };
    }

    private static List<List<Fault>> Group(IEnumerable<Fault> rows) =>
        [.. rows.GroupBy(row => row.IsQuoted ? row.Text : row.Definition.PastTense).Select(group => group.ToList())];

    /// <summary>Returns the clauses that name a fault, how often its first endpoint had it, and the other endpoints that had it.</summary>
    private static IEnumerable<string> Describe(List<Fault> group, Incident incident)
    {
        var lead = group[0];
        var own = group.FindAll(row => row.Endpoint == lead.Endpoint);
        var returns = own.Zip(own.Skip(1)).Count(pair => pair.First.Until < pair.Second.Since && !pair.First.EndNotObserved);
        var atLeast = incident.RowsLeftOut > 0 ? "at least " : "";
        yield return Summarize(lead, incident) + (returns > 0 ? $" {atLeast}{returns + 1} times" : "");

        var others = group.Except(own).Select(row => row.Subject).OfType<string>().Distinct().Order(StringComparer.Ordinal).ToList();
        if (others.Count > 0)
        {
            var subjects = others.Count <= MaxListed ? DisplayFormat.JoinNames(others) : $"{others.Count} other endpoints";
            var present = others.Count == 1 ? "has" : "have";
            yield return $"{subjects} {(lead.Until is null ? present : "had")} the same problem";
        }
    }

    private static string JoinClauses(List<string> clauses) =>
        clauses.Count == 1 ? clauses[0] : $"{string.Join(", ", clauses.SkipLast(1))}, and {clauses[^1]}";

    private static string JoinSentences(IEnumerable<string> sentences) => $"{string.Join(". ", sentences)}.";
}
