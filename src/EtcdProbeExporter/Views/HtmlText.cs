using System.Globalization;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;
using EtcdProbeExporter.Findings;

namespace EtcdProbeExporter.Views;

/// <summary>
/// HTML in the making: what stands in the source is markup, whatever is put into it is text and encoded, so that no name or error message
/// of etcd's can become markup.
/// </summary>
internal sealed class HtmlText
{
    private readonly StringBuilder _text = new();

    /// <summary>A page up to its title; the head is still open.</summary>
    public static HtmlText Page(string title)
    {
        var html = new HtmlText();
        return html.Add($"""
            <!doctype html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="light dark">
            <title>{title} - etcd probe exporter</title>
            """);
    }

    /// <summary>By which a Content-Security-Policy allows a style or a script.</summary>
    public static string Hash(string content) => "sha256-" + Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(content)));

    /// <summary>Adds markup; every hole is encoded, numbers are written invariantly.</summary>
    public HtmlText Add([InterpolatedStringHandlerArgument("")] ref Markup markup)
    {
        _ = markup; // it has written into us already
        return this;
    }

    /// <summary>Adds markup without holes.</summary>
    public HtmlText AddLiteral(string markup)
    {
        _text.Append(markup);
        return this;
    }

    public override string ToString() => _text.ToString();

    [InterpolatedStringHandler]
    internal readonly ref struct Markup
    {
        private readonly StringBuilder _to;

        // The compiler passes both lengths, whether wanted or not.
        public Markup(int literalLength, int formattedCount, HtmlText html)
        {
            _to = html._text;
            _to.EnsureCapacity(_to.Length + literalLength + (formattedCount * 8));
        }

        public void AppendLiteral(string markup) => _to.Append(markup);

        public void AppendFormatted(string? text) => _to.Append(HtmlEncoder.Default.Encode(text ?? ""));

        public void AppendFormatted<T>(T value)
            where T : IFormattable => AppendFormatted(value.ToString(null, CultureInfo.InvariantCulture));
    }
}

/// <summary>Times on the page, all in UTC.</summary>
internal static class PageClock
{
    /// <summary>The time of day, or the day as well where that is half a day ago.</summary>
    public static string Moment(DateTimeOffset at, DateTimeOffset now) =>
        now - at < TimeSpan.FromHours(12) ? OfDay(at) : at.UtcDateTime.ToString("yyyy-MM-dd HH:mm");

    /// <summary>The time of day, with the day where an incident crosses midnight.</summary>
    public static Func<DateTimeOffset, string> Within(Incident incident, DateTimeOffset now) =>
        incident.Began.UtcDateTime.Date == (incident.Ended ?? now).UtcDateTime.Date ? OfDay
            : at => at.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss");

    public static string OfHour(DateTimeOffset at) => at.UtcDateTime.ToString("HH:mm");

    public static string OfDay(DateTimeOffset at) => at.UtcDateTime.ToString("HH:mm:ss");
}
