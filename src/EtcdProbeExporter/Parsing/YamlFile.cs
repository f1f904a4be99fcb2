using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace EtcdProbeExporter.Parsing;

/// <summary>
/// Reads a YAML file into a flat map, and records errors for unknown keys and for values of the wrong shape. It uses the parser's event
/// stream because the document model stops at the first duplicate key.
/// </summary>
/// <param name="knownKeys">All valid key paths, such as <c>clusters[].name</c>. A <c>*</c> matches any key.</param>
internal sealed class YamlFile(string file, IReadOnlyCollection<string> knownKeys, ConfigurationErrors errors)
{
    /// <summary>The nesting limit. A configuration needs five levels, and with 100,000 the parser would effectively hang.</summary>
    private const int MaxDepth = 64;

    /// <summary>The expansion of the <c>!!</c> with which the standard tags begin.</summary>
    private const string StandardTag = "tag:yaml.org,2002:";

    private readonly RawSettings _values = new();
    private readonly List<ParsingEvent> _events = [];

    /// <summary>Maps the event index of each alias to the event index of its anchor.</summary>
    private readonly Dictionary<int, int> _aliases = [];

    /// <summary>Whether null, an empty string and an empty list count as unset, as they do in Go programs.</summary>
    private bool TreatsEmptyAsUnset { get; init; }

    /// <summary>Returns a hint for the path of an unknown key, or null to suggest the known keys.</summary>
    public Func<string, string?> GetKeyHint { get; init; } = _ => null;

    /// <summary>Reads a file in a format shared with Prometheus tools. An empty path yields no values.</summary>
    public static RawSettings ReadPrometheusFile(RawSetting path, IReadOnlyCollection<string> knownKeys, SettingFileReader files) =>
        new YamlFile(path.Path, knownKeys, files.Errors) { TreatsEmptyAsUnset = true }.Read(files.Read(path) ?? "");

    public RawSettings Read(string text)
    {
        List<int> documents = TryParse(text)
            ? [.. _events.Index().Where(entry => entry.Item is DocumentStart).Select(entry => entry.Index + 1)] : [];
        if (documents.Count > 1)
        {
            var second = new SettingOrigin("(file)", file, _events[documents[1]].Start.Line);
            errors.Add(second, "a second YAML document starts here; the file must contain only one");
        }

        if (documents.Count > 0)
        {
            AddNode(documents[0], new SettingOrigin("", file), "");
        }

        return _values;
    }

    private bool TryParse(string text)
    {
        // YAML forbids NUL, but YamlDotNet takes it for the end of the input. A zero-filled web config would disable authentication.
        if (text.Contains('\0'))
        {
            errors.Add(new SettingOrigin("syntax", file), "YAML does not allow NUL characters; save the file as UTF-8");
            return false;
        }

        var parser = new Parser(new StringReader(text));
        var anchors = new Dictionary<AnchorName, int>();
        var depth = 0;
        try
        {
            while (parser.MoveNext())
            {
                var current = parser.Current!;
                depth += current.NestingIncrease;
                if (depth > MaxDepth)
                {
                    throw new YamlException(current.Start, current.End, $"more than {MaxDepth} levels of nesting");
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
            var tab = exception.End.Index == 0 ? YamlHints.FindTabIndentedLine(text) : null;
            var origin = new SettingOrigin("syntax", file, tab ?? exception.End.Line, tab is null ? exception.End.Column : 1);
            errors.Add(origin, exception.Message + YamlHints.GetHint(text, exception.End.Line));
        }
        catch (Exception exception)
        {
            // The parser has bugs of its own (fuzzing found an InvalidOperationException in its scanner). Input that triggers one is
            // reported as invalid YAML instead of crashing the process.
            errors.Add(new SettingOrigin("syntax", file, parser.Current?.End.Line), $"invalid YAML: {exception.Message}");
        }

        return false;
    }

    /// <param name="eventIndex">The index of the node's first event.</param>
    /// <param name="origin">The location of the node, including its key path.</param>
    /// <param name="schemaPath">The key path in the notation of the known keys, such as <c>clusters[].name</c>.</param>
    private void AddNode(int eventIndex, SettingOrigin origin, string schemaPath)
    {
        eventIndex = _aliases.GetValueOrDefault(eventIndex, eventIndex);
        var node = _events[eventIndex];
        origin = origin with { Line = node.Start.Line };
        var hasRejectedTag = RejectUnsupportedTag(node, origin);
        var prefix = schemaPath.Length == 0 ? "" : $"{schemaPath}.";
        string[] keys = [.. knownKeys.Where(path => path.StartsWith(prefix, StringComparison.Ordinal))
            .Select(path => path[prefix.Length..].Split('.', '[')[0]).Distinct()];
        var isScalar = knownKeys.Contains(schemaPath);
        var isList = knownKeys.Any(path => path.StartsWith($"{schemaPath}[]", StringComparison.Ordinal));
        var isListItem = schemaPath.EndsWith(']');
        var isEmptyList = node is SequenceStart && _events[eventIndex + 1] is SequenceEnd;
        if (TreatsEmptyAsUnset && (isScalar || isList) && (isEmptyList || IsNull(node) || node is Scalar { Value: "" }))
        {
            return;
        }

        var isSection = keys.Length > 0 && node is MappingStart;
        if (isSection || ((isScalar || isList) && !isListItem))
        {
            _values.Add(origin.Key, new RawSetting("", origin) { HasText = false });
        }

        if (isSection)
        {
            AddKeys(eventIndex, origin, prefix, keys);
        }
        else if (isList && node is SequenceStart && !isEmptyList)
        {
            foreach (var (index, item) in GetChildren(eventIndex).Index())
            {
                AddNode(item, origin with { Key = $"{origin.Key}[{index}]" }, $"{schemaPath}[]");
            }
        }
        else if (!hasRejectedTag && isScalar && node is Scalar text && !IsNull(text))
        {
            _values.Add(origin.Key, ReadScalar(text, origin));
        }
        else if (!hasRejectedTag && (isScalar || isList || isListItem || !IsNull(node))) // An empty section is allowed.
        {
            errors.Add(origin.Key.Length == 0 ? origin with { Key = "(file)" } : origin, DescribeWrongShape());
        }

        string DescribeWrongShape()
        {
            var found = isListItem && node is Scalar ? "a single value" : DescribeNode(node);
            if (isList)
            {
                return isEmptyList ? "the list is empty" : $"expected a list, found {found}";
            }

            if (isScalar)
            {
                return node is Scalar ? "the value is missing" : $"expected a single value, found {found}";
            }

            return keys is ["*"]
                ? $"expected a mapping, found {found}"
                : $"expected a mapping with the keys {string.Join(", ", keys)}, found {found}";
        }
    }

    private void AddKeys(int mapping, SettingOrigin origin, string prefix, string[] keys)
    {
        var seenKeys = new HashSet<string>();
        foreach (var pair in GetChildren(mapping).Chunk(2))
        {
            var key = _events[pair[0]];
            var name = (key as Scalar)?.Value;
            var keyOrigin = origin with
            {
                Key = origin.Key.Length == 0 ? name ?? "?" : $"{origin.Key}.{name ?? "?"}",
                Line = key.Start.Line,
            };
            RejectUnsupportedTag(key, keyOrigin);
            if (name is not null && !seenKeys.Add(name))
            {
                errors.Add(keyOrigin with { Key = name }, "duplicate key");
            }
            else if (name is not null && (keys is ["*"] || keys.Contains(name)))
            {
                AddNode(pair[1], keyOrigin, $"{prefix}{(keys is ["*"] ? "*" : name)}");
            }
            else
            {
                errors.Add(keyOrigin, $"unknown key; {GetKeyHint(keyOrigin.Key) ?? SuggestKeys(name, keys)}");
            }
        }
    }

    /// <summary>
    /// Records an error for a tag that would change the value in another tool, such as <c>!env</c>, and returns whether it did. The message
    /// omits the tag, because an unquoted password that begins with <c>!</c> is parsed as one.
    /// </summary>
    private bool RejectUnsupportedTag(ParsingEvent node, SettingOrigin origin)
    {
        var isSupported = (node, GetTag(node)) switch
        {
            (_, null) => true,
            (MappingStart, StandardTag + "map") or (SequenceStart, StandardTag + "seq") => true,
            (Scalar, StandardTag + "str" or StandardTag + "int" or StandardTag + "float" or StandardTag + "bool") => true,
            (Scalar, StandardTag + "null") => IsNull(node),
            _ => false,
        };
        if (!isSupported)
        {
            errors.Add(
                origin.Key.Length == 0 ? origin with { Key = "(file)" } : origin,
                "unsupported YAML tag; write the value itself, and quote it if it begins with !");
        }

        return !isSupported;
    }

    private static string? GetTag(ParsingEvent node) => node is NodeEvent { Tag.IsEmpty: false } tagged ? tagged.Tag.Value : null;

    /// <param name="name">The unknown key, or null if it is not a scalar.</param>
    private static string SuggestKeys(string? name, string[] keys)
    {
        if (keys is ["*"])
        {
            return "keys must be strings";
        }

        var nearest = name is null ? null : NameSuggester.Suggest(name, keys);
        return nearest is null ? $"expected one of {string.Join(", ", keys)}" : $"did you mean \"{nearest}\"?";
    }

    /// <summary>Gets the event indexes of a list's items, or of a mapping's keys and values in alternation.</summary>
    private IEnumerable<int> GetChildren(int parent)
    {
        var depth = 0;
        for (var eventIndex = parent + 1; depth >= 0; eventIndex++)
        {
            if (depth == 0 && _events[eventIndex].NestingIncrease >= 0)
            {
                yield return eventIndex;
            }

            depth += _events[eventIndex].NestingIncrease;
        }
    }

    private RawSetting ReadScalar(Scalar scalar, SettingOrigin origin)
    {
        // YAML treats typographic quotes and non-breaking spaces, which come from pasted text, as ordinary characters.
        var text = scalar.Style == ScalarStyle.Plain ? FlagValueCleaner.Clean(scalar.Value) : scalar.Value;
        if (text.Length < scalar.Value.Trim().Length)
        {
            errors.AddWarning(origin, "the typographic quotes around the value were removed; use \" or ' in YAML");
        }

        return new RawSetting(text, origin);
    }

    private static bool IsNull(ParsingEvent node) =>
        node is Scalar { Style: ScalarStyle.Plain, Value: "" or "~" or "null" } && GetTag(node) != StandardTag + "str";

    private static string DescribeNode(ParsingEvent node) => node switch
    {
        MappingStart => "a mapping",
        SequenceStart => "a list",
        _ when IsNull(node) => "no value",
        _ => "a single value",
    };
}
