using System.Text;
using System.Text.Json;
using EtcdProbeExporter.Logging;

namespace EtcdProbeExporter.Tests.Fuzzing;

/// <summary>Untrusted text must remain a single value on a single line, in both log formats.</summary>
public sealed class LogFuzzTests
{
    private const string SpecialCharacters = "\"\\=\n\r\t\0 \u0085\u2028\u2029\x7f";

    [Fact]
    public void Random_value_round_trips_through_logfmt() => Fuzz.Run(60_000, random =>
    {
        var value = random.NextText(30, SpecialCharacters);

        var line = LogLineFormatter.FormatLogfmt("t", [new("a", value), new("b", "end")]);

        if (line.AsSpan().IndexOfAny("\n\r\u2028\u2029") >= 0 || !line.StartsWith("ts=t a=", StringComparison.Ordinal)
            || !line.EndsWith(" b=end", StringComparison.Ordinal))
        {
            throw new InvalidOperationException($"not one line: {line}");
        }

        var actual = Unquote(line["ts=t a=".Length..^" b=end".Length]);
        if (actual != value)
        {
            throw new InvalidOperationException($"expected {value}, found {actual}");
        }
    });

    [Fact]
    public void Random_value_round_trips_through_json_with_lone_surrogates_replaced() => Fuzz.Run(60_000, random =>
    {
        var value = random.NextText(30, SpecialCharacters) + (random.Next(20) == 0 ? "\ud800" : "");

        var line = LogLineFormatter.FormatJson("t", [new("a", value), new("b", "end")]);

        using var json = JsonDocument.Parse(line);
        var actual = json.RootElement.GetProperty("a").GetString();
        if (line.Contains('\n') || actual != (value.EndsWith('\ud800') ? value[..^1] + '\ufffd' : value))
        {
            throw new InvalidOperationException($"expected {value}, found {actual}");
        }
    });

    // Parses a value as go-logfmt/logfmt does: either a JSON string or a bare value that needs no quoting.
    private static string Unquote(string encoded)
    {
        if (!encoded.StartsWith('"'))
        {
            return encoded.Contains(' ') || encoded.Contains('=') || encoded.Contains('"') ? throw new FormatException(encoded) : encoded;
        }

        var text = new StringBuilder();
        for (var i = 1; i < encoded.Length - 1; i++)
        {
            if (encoded[i] == '"')
            {
                throw new FormatException($"the value ends early: {encoded}");
            }

            if (encoded[i] != '\\')
            {
                text.Append(encoded[i]);
                continue;
            }

            i++;
            text.Append(encoded[i] switch
            {
                'n' => '\n',
                'r' => '\r',
                't' => '\t',
                'u' => (char)Convert.ToUInt16(encoded[(i + 1)..(i + 5)], 16),
                var c and ('"' or '\\') => c,
                var c => throw new FormatException($"invalid escape character {c}"),
            });
            i += encoded[i] == 'u' ? 4 : 0;
        }

        return text.ToString();
    }
}
