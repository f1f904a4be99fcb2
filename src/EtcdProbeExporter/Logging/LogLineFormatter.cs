using System.Collections;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Logging;

/// <summary>Formats a log entry as one logfmt or JSON line. Long values are truncated because they may come from remote peers.</summary>
internal static class LogLineFormatter
{
    private const string StackKey = "stack";
    private const int MaxValueLength = 1000;

    /// <summary>Stack traces have a higher limit because they are trusted and their last frames are useful too.</summary>
    private const int MaxStackLength = 16_000;

    // Relaxed escaping keeps the line readable. It is safe because log lines are never embedded in HTML.
    private static readonly JsonSerializerOptions JsonOptions = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>
    /// Builds the fields of an entry in output order. Parameter names become snake_case keys, and duplicate or reserved keys are dropped.
    /// An exception is written as its types and messages. The stack trace is optional because it is long and rarely helps operators.
    /// </summary>
    public static OrderedDictionary<string, object?> BuildFields(
        LogLevel level, string category, string message, object? state, Exception? exception, bool includeStack)
    {
        var fields = new OrderedDictionary<string, object?>
        {
            ["level"] = GetLevelName(level),
            ["msg"] = message,
            ["logger"] = category[(category.LastIndexOf('.') + 1)..],
        };
        foreach (var (name, value) in state as IEnumerable<KeyValuePair<string, object?>> ?? [])
        {
            if (name == "{OriginalFormat}")
            {
                continue;
            }

            var key = ToFieldKey(name);
            var isReserved = key is "ts" or "err" or StackKey;
            if (!isReserved)
            {
                fields.TryAdd(key, value);
            }
        }

        if (exception is not null)
        {
            fields["err"] = Describe(exception);
        }

        if (includeStack && exception?.StackTrace is { } stack)
        {
            fields[StackKey] = stack;
        }

        return fields;
    }

    /// <summary>Formats a logfmt line. Quoting follows go-logfmt/logfmt, which Loki and Promtail use for parsing.</summary>
    public static string FormatLogfmt(string timestamp, IEnumerable<KeyValuePair<string, object?>> fields) =>
        $"ts={timestamp}" + string.Concat(fields.Select(field => $" {field.Key}={QuoteIfNeeded(FormatTruncated(field))}"));

    /// <summary>Formats the fields as a JSON object. Numbers and Booleans keep their types.</summary>
    public static string FormatJson(string timestamp, IEnumerable<KeyValuePair<string, object?>> fields)
    {
        var line = new JsonObject { ["ts"] = timestamp };
        foreach (var field in fields)
        {
            line[field.Key] = field.Value switch
            {
                null => null,
                bool flag => flag,
                int or long or short or byte => Convert.ToInt64(field.Value),
                double number when double.IsFinite(number) => number, // JSON cannot represent NaN or infinity.
                _ => FormatTruncated(field),
            };
        }

        return line.ToJsonString(JsonOptions);
    }

    public static string FormatValue(object? value) => value switch
    {
        null => "null",
        string text => text,
        bool flag => flag ? "true" : "false",
        TimeSpan duration => $"{duration.TotalSeconds:0.######}s",
        DateTimeOffset time => time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'"),
        IEnumerable items => string.Join(',', items.Cast<object?>().Select(FormatValue)),
        _ => value.ToString() ?? "null",
    };

    private static string FormatTruncated(KeyValuePair<string, object?> field)
    {
        var text = FormatValue(field.Value);
        var maxLength = field.Key == StackKey ? MaxStackLength : MaxValueLength;
        if (text.Length <= maxLength)
        {
            return text;
        }

        var end = char.IsHighSurrogate(text[maxLength - 1]) ? maxLength - 1 : maxLength; // Do not split a surrogate pair.
        return $"{text[..end]}…({text.Length - end} more)";
    }

    private static string QuoteIfNeeded(string value) =>
        value.Length > 0 && !value.Any(c => c is ' ' or '=' or '"' || UntrustedText.IsControlOrLineSeparator(c))
            ? value
            : QuotedText.Quote(value);

    private static string Describe(Exception exception) =>
        $"{exception.GetType().Name}: {exception.Message}{(exception.InnerException is { } inner ? $": {Describe(inner)}" : "")}";

    // A logfmt key cannot contain a space, "=" or a quote.
    private static string ToFieldKey(string parameterName)
    {
        var name = JsonNamingPolicy.SnakeCaseLower.ConvertName(parameterName);
        if (name.Length == 0)
        {
            return "_";
        }

        if (name.All(c => char.IsAsciiLetterOrDigit(c) || c is '_' or '.' or '-'))
        {
            return name;
        }

        return string.Concat(name.Select(c => char.IsAsciiLetterOrDigit(c) ? c : '_'));
    }

    private static string GetLevelName(LogLevel level) => level switch
    {
        LogLevel.Trace or LogLevel.Debug => "debug",
        LogLevel.Information => "info",
        LogLevel.Warning => "warn",
        _ => "error",
    };
}
