using System.Globalization;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;

namespace EtcdProbeExporter.Common;

/// <summary>
/// Builds HTML from interpolated strings. Literal parts are markup and interpolated values are HTML-encoded, so names and error messages
/// from etcd cannot inject markup.
/// </summary>
internal sealed class HtmlBuilder
{
    private readonly StringBuilder _text = new();

    /// <summary>Starts a page and writes its title. The head element is left open.</summary>
    public static HtmlBuilder BeginPage(string title)
    {
        var html = new HtmlBuilder();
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

    /// <summary>Returns the hash by which a Content-Security-Policy allows an inline style or script.</summary>
    public static string ComputeCspHash(string content) =>
        "sha256-" + Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(content)));

    /// <summary>Appends markup. Interpolated values are HTML-encoded and formatted with the invariant culture.</summary>
    public HtmlBuilder Add([InterpolatedStringHandlerArgument("")] ref MarkupHandler markup)
    {
        _ = markup; // The handler has already written to this builder.
        return this;
    }

    /// <summary>Appends trusted markup without encoding it.</summary>
    public HtmlBuilder AddLiteral(string markup)
    {
        _text.Append(markup);
        return this;
    }

    public override string ToString() => _text.ToString();

    [InterpolatedStringHandler]
    internal readonly ref struct MarkupHandler
    {
        private readonly StringBuilder _builder;

        // The interpolated string handler pattern requires the first two parameters.
        public MarkupHandler(int literalLength, int formattedCount, HtmlBuilder html)
        {
            _builder = html._text;
            _builder.EnsureCapacity(_builder.Length + literalLength + (formattedCount * 8));
        }

        public void AppendLiteral(string markup) => _builder.Append(markup);

        public void AppendFormatted(string? text) => _builder.Append(HtmlEncoder.Default.Encode(text ?? ""));

        public void AppendFormatted<T>(T value)
            where T : IFormattable => AppendFormatted(value.ToString(null, CultureInfo.InvariantCulture));
    }
}
