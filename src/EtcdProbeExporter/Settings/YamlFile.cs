using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace EtcdProbeExporter.Settings;

/// <summary>
/// A YAML file as a flat map. What is not known, or is no text where one is expected, becomes an error. Read are the parser's events, and
/// not its document model, which gives up at the first key that is written twice.
/// </summary>
/// <param name="known">All keys that there are, as paths: <c>clusters[].name</c>; a <c>*</c> stands for a key of any name.</param>
internal sealed class YamlFile(string file, IReadOnlyCollection<string> known, ConfigurationErrors errors)
{
    /// <summary>A configuration has five; with a hundred thousand the parser would not come to an end.</summary>
    private const int DeepestLevel = 64;

    private readonly WrittenValues _values = new();
    private readonly List<ParsingEvent> _events = [];

    /// <summary>From the event of an alias to that of what it stands for.</summary>
    private readonly Dictionary<int, int> _aliases = [];

    /// <summary>Nothing, an empty text and an empty list are silence, as to programs in Go.</summary>
    private bool EmptyIsNone { get; init; }

    /// <summary>A file that the programs of Prometheus read, too. An empty path names none.</summary>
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
            // The start is where the enclosing block begins; for a tab in the indentation YamlDotNet knows no place at all and says 1:1.
            var tab = exception.End.Index == 0 ? YamlHints.LineIndentedByTab(text) : null;
            var place = new Origin("syntax", file, tab ?? exception.End.Line, tab is null ? exception.End.Column : 1);
            errors.Refuse(place, exception.Message + YamlHints.Near(text, exception.End.Line));
        }
        catch (Exception exception)
        {
            // The parser has defects of its own (fuzzing found an InvalidOperationException of its scanner), and a text that it cannot read
            // is a bad text, not a reason to crash.
            errors.Refuse(new Origin("syntax", file, parser.Current?.End.Line), $"invalid YAML: {exception.Message}");
        }

        return false;
    }

    /// <param name="at">The event with which it begins.</param>
    /// <param name="place">With its path.</param>
    /// <param name="form">The same path among the known ones.</param>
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
        else if (isText || isList || form.EndsWith(']') || !IsNull(node)) // an empty section says nothing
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

    /// <summary>Where the items of a list begin, or the keys and values of a mapping in turn.</summary>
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
        // The quotes of a text processor are letters to YAML, and so is the no-break space of a web page.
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

/// <summary>What people do not see in a text that is no YAML: the parser names the place where it went wrong, and not why.</summary>
internal static class YamlHints
{
    /// <summary>Null: nowhere.</summary>
    public static long? LineIndentedByTab(string text)
    {
        var index = Array.FindIndex(text.Split('\n'), line => line.TakeWhile(char.IsWhiteSpace).Contains('\t'));
        return index < 0 ? null : index + 1;
    }

    /// <summary>Begins with a semicolon; empty: nothing of the kind is near.</summary>
    /// <param name="wrong">The line where the parser gave up: the cause stands there or in the one before.</param>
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
