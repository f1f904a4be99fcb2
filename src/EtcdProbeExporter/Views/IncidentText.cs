using System.Text;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;

namespace EtcdProbeExporter.Views;

/// <summary>Incidents as the verb <c>report</c> prints them: for a terminal, and as Markdown for a post-mortem. Pure.</summary>
internal static class IncidentText
{
    /// <param name="now">As of when this is known.</param>
    /// <param name="exporter">Where runbooks are served; null: where they are published.</param>
    public static string Of(IReadOnlyList<Incident> incidents, DateTimeOffset now, Uri? exporter, int width)
    {
        var text = new StringBuilder();
        foreach (var incident in incidents)
        {
            text.Append(text.Length > 0 ? "\n" : "").Append(incident.Cluster).Append(": ")
                .Append(WrappedText.Of(incident.Sentence, incident.Cluster.Length + 2, "  ", width));
            foreach (var (name, value) in Facts(incident, now, exporter))
            {
                text.Append("  ").Append(name.PadRight(10))
                    .Append(WrappedText.Of(value, 12, "            ", width));
            }

            text.Append("  timeline\n");
            foreach (var (at, what) in Timeline(incident, now))
            {
                text.Append("    ").Append(at).Append("  ")
                    .Append(WrappedText.Of(what, at.Length + 6, new string(' ', at.Length + 6), width));
            }
        }

        return text.Length > 0 ? text.ToString() : "No incidents.\n";
    }

    /// <inheritdoc cref="Of"/>
    public static string Markdown(IReadOnlyList<Incident> incidents, DateTimeOffset now, Uri? exporter)
    {
        var text = new StringBuilder("# Incidents of etcd\n");
        foreach (var incident in incidents)
        {
            text.Append($"\n## {Escaped(incident.Cluster)}, {Wording.OfMinute(incident.Began)}\n\n{Escaped(incident.Sentence)}\n\n")
                .Append("| | |\n|---|---|\n");
            foreach (var (name, value) in Facts(incident, now, exporter))
            {
                text.Append($"| {name} | {Escaped(value)} |\n");
            }

            text.Append("\n| UTC | what happened |\n|---|---|\n");
            foreach (var (at, what) in Timeline(incident, now))
            {
                text.Append($"| {at} | {Escaped(what)} |\n");
            }
        }

        return text.Append(incidents.Count > 0 ? "" : "\nNone.\n").ToString();
    }

    /// <summary>What it cost clients, as far as probes show, in one line.</summary>
    public static string Cost(Incident incident)
    {
        var cost = incident.Cost;
        var parts = new List<string>();
        if (cost is not { WritesFailed: 0, NotWritableSeconds: > 0 }) // under an alarm hardly a write is tried
        {
            parts.Add($"{cost.WritesFailed} probe {(cost.WritesFailed == 1 ? "write" : "writes")} failed");
        }

        if (cost.NotWritableSeconds is > 0 and var seconds)
        {
            parts.Add($"no endpoint acknowledged writes for {Span(seconds)}");
        }

        parts.AddRange(cost.Endpoints.Select(
            e => $"none succeeded through {(e.Member.Length > 0 ? e.Member : e.Endpoint)} for {Span(e.NotWritableSeconds)}"));
        if (cost.SlowestWriteSeconds is { } slowest)
        {
            parts.Add($"the slowest that succeeded took {Wording.Of(TimeSpan.FromSeconds(slowest))}");
        }

        return string.Join("; ", parts);
    }

    private static IEnumerable<(string Name, string Value)> Facts(Incident incident, DateTimeOffset now, Uri? exporter)
    {
        var (lasted, clock) = (Wording.OfSpan(incident.Lasted), PageClock.Within(incident, now));
        yield return ("when", incident.Ended is { } end
            ? $"{Wording.OfMoment(incident.Began)} to {Wording.OfMoment(end)}, {lasted}"
            : $"since {Wording.OfMoment(incident.Began)}, for {lasted}, {(IncidentWords.Fails(incident) ? "ongoing" : "recovering")} as of "
                + Wording.OfMoment(now));
        var cause = incident.Cause;
        yield return ("first", cause.Text);
        foreach (var fault in incident.Faults.Where(f => f != cause).OrderBy(f => f.Since))
        {
            yield return ("then", $"{clock(fault.Since)} {fault.Text}");
        }

        yield return ("cost", Cost(incident));
        if (incident.EndedBy is { } ended)
        {
            yield return ("ended by", ended);
        }

        if (incident.Ended is null && cause is { Until: null, DoNow: { Length: > 0 } step }) // what is well again needs no step
        {
            yield return ("do now", step);
        }

        foreach (var alert in IncidentCause.Runbooks(incident))
        {
            yield return ("to do", RunbookOf(alert, incident, exporter).ToString());
        }
    }

    /// <summary>
    /// On the exporter's own page with the cluster and the endpoint in question, as alerts and the status page link to it.
    /// </summary>
    /// <param name="exporter">Where runbooks are served; null: where they are published.</param>
    private static Uri RunbookOf(string alert, Incident incident, Uri? exporter)
    {
        var fault = incident.Cause.Alert == alert ? incident.Cause : incident.Faults.FirstOrDefault(f => f.Alert == alert);
        return RunbookLink.Url(exporter, alert, incident.Cluster, fault?.Endpoint);
    }

    /// <summary>With a word on what is missing in the middle of a long one, where it is missing.</summary>
    private static IEnumerable<(string At, string What)> Timeline(Incident incident, DateTimeOffset now)
    {
        var clock = PageClock.Within(incident, now);
        foreach (var (index, happened) in incident.Timeline.Index())
        {
            if (index == IncidentFold.FirstEvents && incident.EventsLeftOut > 0)
            {
                yield return ("...".PadRight(clock(incident.Began).Length), $"{incident.EventsLeftOut} more events, which were not kept");
            }

            yield return (clock(happened.At), happened.Text);
        }
    }

    private static string Span(double seconds) => Wording.OfSpan(TimeSpan.FromSeconds(seconds));

    /// <summary>What a member or a network wrote must not become a table or markup.</summary>
    private static string Escaped(string text) => text
        .Replace("\n", " ", StringComparison.Ordinal)
        .Replace("|", "\\|", StringComparison.Ordinal)
        .Replace("<", "&lt;", StringComparison.Ordinal);
}
