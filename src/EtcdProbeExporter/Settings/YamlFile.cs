using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace EtcdProbeExporter.Settings;

/// <summary>
/// Reads a YAML file into a flat map, and records errors for unknown keys and for values of the wrong shape. It uses the parser's event
/// stream because the document model stops at the first duplicate key.
/// </summary>
/// <param name="known">All valid key paths, such as <c>clusters[].name</c>. A <c>*</c> matches any key.</param>
internal sealed class YamlFile(string file, IReadOnlyCollection<string> known, ConfigurationErrors errors)
{
    /// <summary>The nesting limit. A configuration needs five levels, and with 100,000 the parser would effectively hang.</summary>
    private const int DeepestLevel = 64;

    private readonly WrittenValues _values = new();
    private readonly List<ParsingEvent> _events = [];

    /// <summary>Maps the event index of each alias to the event index of its anchor.</summary>
    private readonly Dictionary<int, int> _aliases = [];

    /// <summary>Whether null, an empty string and an empty list count as unset, as they do in Go programs.</summary>
    private bool EmptyIsNone { get; init; }

    /// <summary>Reads a file in a format shared with Prometheus tools. An empty path yields no values.</summary>
    public static WrittenValues OfPrometheus(Written path, IReadOnlyCollection<string> known, NamedFiles files) =>
        new YamlFile(path.Path, known, files.Errors) { EmptyIsNone = true }.Read(files.Read(path) ?? "");

    public WrittenValues Read(string text)
    {
        List<int> documents = IsYaml(text) ? [.. _events.Index().Where(one => one.Item is DocumentStart).Select(one => one.Index + 1)] : [];
        if (documents.Count > 1)
        {
            var second = new Origin("(file)", file, _events[documents[1]].Start.Line);
            errors.Refuse(second, "a second YAML document starts here; the file must contain only one");
        }

        if (documents.Count > 0)
        {
            Add(documents[0], new Origin("", file), "");
        }

        return _values;
    }

    private bool IsYaml(string text)
    {
        var parser = new Parser(new StringReader(text));
        var anchors = new Dictionary<AnchorName, int>();
        var depth = 0;
        try
        {
            while (parser.MoveNext())
            {
                var current = parser.Current!;
                depth += current.NestingIncrease;
                if (depth > DeepestLevel)
                {
                    throw new YamlException(current.Start, current.End, $"more than {DeepestLevel} levels of nesting");
                }

                if (current is AnchorAlias alias)
                {
                    _aliases[_events.Count] = anchors.TryGetValue(alias.Value, out var target) ? target
                        : throw new YamlException(alias.Start, alias.End, $"undefined anchor &{alias.Value}");
                }
                else if (current is NodeEvent { Anchor.IsEmpty: false } node)
                {
                    anchors[node.Anchor] = _events.Count;
                }

                _events.Add(current);
            }

            return true;
        }
        catch (YamlException exception)
        {
            // Use End because Start is the beginning of the enclosing block. For a tab in the indentation, YamlDotNet reports 1:1.
            var tab = exception.End.Index == 0 ? YamlHints.LineIndentedByTab(text) : null;
            var place = new Origin("syntax", file, tab ?? exception.End.Line, tab is null ? exception.End.Column : 1);
            errors.Refuse(place, exception.Message + YamlHints.Near(text, exception.End.Line));
        }
        catch (Exception exception)
        {
            // The parser has bugs of its own (fuzzing found an InvalidOperationException in its scanner). Input that triggers one is
            // reported as invalid YAML instead of crashing the process.
            errors.Refuse(new Origin("syntax", file, parser.Current?.End.Line), $"invalid YAML: {exception.Message}");
        }

        return false;
    }

    /// <param name="at">The index of the node's first event.</param>
    /// <param name="place">The location of the node, including its key path.</param>
    /// <param name="form">The key path in the notation of the known keys, such as <c>clusters[].name</c>.</param>
    private void Add(int at, Origin place, string form)
    {
        at = _aliases.GetValueOrDefault(at, at);
        var node = _events[at];
        place = place with { Line = node.Start.Line };
        var below = form.Length == 0 ? "" : $"{form}.";
        string[] keys = [.. known.Where(path => path.StartsWith(below, StringComparison.Ordinal))
            .Select(path => path[below.Length..].Split('.', '[')[0]).Distinct()];
        var (isText, isList) = (known.Contains(form), known.Any(path => path.StartsWith($"{form}[]", StringComparison.Ordinal)));
        var isEmptyList = node is SequenceStart && _events[at + 1] is SequenceEnd;
        if (EmptyIsNone && (isText || isList) && (isEmptyList || IsNull(node) || node is Scalar { Value: "" }))
        {
            return;
        }

        var isSection = keys.Length > 0 && node is MappingStart;
        if (isSection || ((isText || isList) && !form.EndsWith(']')))
        {
            _values.Add(place.Key, new Written("", place) { HasText = false });
        }

        if (isSection)
        {
            AddKeys(at, place, below, keys);
        }
        else if (isList && node is SequenceStart && !isEmptyList)
        {
            foreach (var (index, item) in Children(at).Index())
            {
                Add(item, place with { Key = $"{place.Key}[{index}]" }, $"{form}[]");
            }
        }
        else if (isText && node is Scalar text && !IsNull(text))
        {
            _values.Add(place.Key, TextOf(text, place));
        }
        else if (isText || isList || form.EndsWith(']') || !IsNull(node)) // An empty section is allowed.
        {
            var found = form.EndsWith(']') && node is Scalar ? "a single value" : Kind(node);
            errors.Refuse(place.Key.Length == 0 ? place with { Key = "(file)" } : place,
                isList ? isEmptyList ? "the list is empty" : $"expected a list, found {found}"
                : isText ? node is Scalar ? "the value is missing" : $"expected a single value, found {found}"
                : keys is ["*"] ? $"expected a mapping, found {found}"
                : $"expected a mapping with the keys {string.Join(", ", keys)}, found {found}");
        }
    }

    private void AddKeys(int mapping, Origin place, string below, string[] keys)
    {
        var written = new HashSet<string>();
        foreach (var pair in Children(mapping).Chunk(2))
        {
            var (key, name) = (_events[pair[0]], (_events[pair[0]] as Scalar)?.Value);
            var inner = place with { Key = place.Key.Length == 0 ? name ?? "?" : $"{place.Key}.{name ?? "?"}", Line = key.Start.Line };
            if (name is not null && !written.Add(name))
            {
                errors.Refuse(inner with { Key = name }, "duplicate key");
            }
            else if (name is not null && (keys is ["*"] || keys.Contains(name)))
            {
                Add(pair[1], inner, $"{below}{(keys is ["*"] ? "*" : name)}");
            }
            else
            {
                var nearest = name is null ? null : NearestName.Find(name, keys);
                var hint = keys is ["*"] ? "keys must be strings"
                    : nearest is null ? $"expected one of {string.Join(", ", keys)}"
                    : $"did you mean \"{nearest}\"?";
                errors.Refuse(inner, $"unknown key; {hint}");
            }
        }
    }

    /// <summary>Gets the event indexes of a list's items, or of a mapping's keys and values in alternation.</summary>
    private IEnumerable<int> Children(int parent)
    {
        var depth = 0;
        for (var at = parent + 1; depth >= 0; at++)
        {
            if (depth == 0 && _events[at].NestingIncrease >= 0)
            {
                yield return at;
            }

            depth += _events[at].NestingIncrease;
        }
    }

    private Written TextOf(Scalar scalar, Origin place)
    {
        // YAML treats typographic quotes and non-breaking spaces, which come from pasted text, as ordinary characters.
        var text = scalar.Style == ScalarStyle.Plain ? TypedText.Of(scalar.Value) : scalar.Value;
        if (text.Length < scalar.Value.Trim().Length)
        {
            errors.Warn(place, "the typographic quotes around the value were removed; use \" or ' in YAML");
        }

        return new Written(text, place);
    }

    private static bool IsNull(ParsingEvent node) => node is Scalar { Style: ScalarStyle.Plain, Value: "" or "~" or "null" };

    private static string Kind(ParsingEvent node) =>
        node is MappingStart ? "a mapping" : node is SequenceStart ? "a list" : IsNull(node) ? "no value" : "a single value";
}

/// <summary>Finds hard-to-see causes of YAML syntax errors. The parser reports where parsing failed, but not why.</summary>
internal static class YamlHints
{
    /// <summary>Finds the number of the first line with a tab in its indentation. Returns null if there is none.</summary>
    public static long? LineIndentedByTab(string text)
    {
        var index = Array.FindIndex(text.Split('\n'), line => line.TakeWhile(char.IsWhiteSpace).Contains('\t'));
        return index < 0 ? null : index + 1;
    }

    /// <summary>Gets a hint to append to a syntax error. It starts with a semicolon, or is empty if no known cause was found.</summary>
    /// <param name="wrong">The line at which parsing failed. This line and the previous one are checked.</param>
    public static string Near(string text, long wrong)
    {
        foreach (var (index, line) in text.Split('\n').Index().Where(line => line.Index + 1 == wrong || line.Index + 2 == wrong))
        {
            if (line.StartsWith("```", StringComparison.Ordinal))
            {
                return $"; line {index + 1} is a Markdown code fence, which must be removed";
            }

            if (line.Any(c => c > '\x7f' && char.IsWhiteSpace(c)))
            {
                return $"; line {index + 1} contains a non-breaking space, likely pasted from a web page; replace it with a regular space";
            }
        }

        return "";
    }
}
