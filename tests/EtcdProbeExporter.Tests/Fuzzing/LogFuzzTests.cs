using System.Text;
using System.Text.Json;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Tests.Fuzzing;

/// <summary>Untrusted text must remain a single value on a single line, in both log formats.</summary>
public sealed class LogFuzzTests
{
    private const string Special = "\"\\=\n\r\t\0 \u0085\u2028\u2029\x7f";

    [Fact]
    public void Any_value_comes_back_from_logfmt() => Fuzz.Run(60_000, random =>
    {
        var value = random.Text(30, Special);

        var line = LogLine.Logfmt("t", [new("a", value), new("b", "end")]);

        if (line.AsSpan().IndexOfAny("\n\r\u2028\u2029") >= 0 || !line.StartsWith("ts=t a=", StringComparison.Ordinal)
            || !line.EndsWith(" b=end", StringComparison.Ordinal))
        {
            throw new InvalidOperationException($"not one line: {line}");
        }

        var found = Unquoted(line["ts=t a=".Length..^" b=end".Length]);
        if (found != value)
        {
            throw new InvalidOperationException($"expected {value}, found {found}");
        }
    });

    [Fact]
    public void Any_value_comes_back_from_json_and_half_characters_break_nothing() => Fuzz.Run(60_000, random =>
    {
        var value = random.Text(30, Special) + (random.Next(20) == 0 ? "\ud800" : "");

        var line = LogLine.Json("t", [new("a", value), new("b", "end")]);

        using var json = JsonDocument.Parse(line);
        var found = json.RootElement.GetProperty("a").GetString();
        if (line.Contains('\n') || found != (value.EndsWith('\ud800') ? value[..^1] + '\ufffd' : value))
        {
            throw new InvalidOperationException($"expected {value}, found {found}");
        }
    });

    // Parses a value as go-logfmt/logfmt does: either a JSON string or a bare value that needs no quoting.
    private static string Unquoted(string written)
    {
        if (!written.StartsWith('"'))
        {
            return written.Contains(' ') || written.Contains('=') || written.Contains('"') ? throw new FormatException(written) : written;
        }

        var text = new StringBuilder();
        for (var i = 1; i < written.Length - 1; i++)
        {
            if (written[i] == '"')
            {
                throw new FormatException($"the value ends early: {written}");
            }

            if (written[i] != '\\')
            {
                text.Append(written[i]);
                continue;
            }

            i++;
            text.Append(written[i] switch
            {
                'n' => '\n',
                'r' => '\r',
                't' => '\t',
                'u' => (char)Convert.ToUInt16(written[(i + 1)..(i + 5)], 16),
                var c and ('"' or '\\') => c,
                var c => throw new FormatException($"invalid escape character {c}"),
            });
            i += written[i] == 'u' ? 4 : 0;
        }

        return text.ToString();
    }
}
