using System.Globalization;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Cli;

/// <summary>The value of <c>--since</c> or <c>--until</c>: a fixed time, or a duration before now.</summary>
internal sealed record ReportTime(DateTimeOffset? At, TimeSpan Ago)
{
    private static readonly string[] Formats = ["yyyy-MM-dd", "yyyy-MM-dd'T'HH:mmK", "yyyy-MM-dd'T'HH:mm:ss.FFFFFFFK"];

    public static readonly ValueParser<ReportTime?> Parser = new("time", raw => Parse(raw.Text));

    /// <summary>Returns null for a duration of zero, which sets no limit.</summary>
    public DateTimeOffset? Resolve(DateTimeOffset now) => Ago > TimeSpan.Zero ? now - Ago : At;

    private static (ReportTime? Value, string? Error) Parse(string text)
    {
        if (DateTimeOffset.TryParseExact(text, Formats, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var at))
        {
            return (new ReportTime(at.ToUniversalTime(), TimeSpan.Zero), null);
        }

        return PrometheusDuration.Parse(text) is (var ago, null)
            ? (new ReportTime(At: null, ago), null)
            : (null, "expected a duration (2h), a date (2026-03-01) or a timestamp (2026-03-01T03:00:00Z)");
    }
}
