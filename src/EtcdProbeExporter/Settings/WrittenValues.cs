namespace EtcdProbeExporter.Settings;

/// <summary>
/// What a source says: from key path, such as <c>clusters[0].probe.interval</c>, to the text and its place. The file, variables and flags
/// each fill one, and one is laid over the other.
/// </summary>
internal sealed class WrittenValues(params IEnumerable<KeyValuePair<string, Written>> written)
{
    private readonly Dictionary<string, Written> _written = new(written);

    /// <summary>What this was laid over.</summary>
    public WrittenValues? Beaten { get; private init; }

    /// <summary>Null: silence, a mapping, a list, or a value that was refused.</summary>
    public Written? this[string key] => _written.GetValueOrDefault(key) is { HasText: true } text ? text : null;

    /// <inheritdoc cref="this[string]"/>
    public Written? this[Setting setting] => this[setting.Name] is { } text ? setting.Form.Shown(text) : null;

    public IEnumerable<KeyValuePair<string, Written>> Texts => _written.Where(pair => pair.Value.HasText);

    public void Add(string key, Written written) => _written[key] = written;

    /// <summary>Without what these settings cannot read, which is an error.</summary>
    public WrittenValues Checked(IEnumerable<Setting> settings, ConfigurationErrors errors)
    {
        foreach (var setting in settings)
        {
            setting.Check(this, errors);
        }

        return this;
    }

    /// <summary>Takes the text of a setting away. Its place stays: what was refused is not missing.</summary>
    public void Refuse(Setting setting)
    {
        foreach (var key in _written.Keys.Where(key => Root(key) == setting.Name).ToList())
        {
            _written[key] = _written[key] with { HasText = false };
        }
    }

    /// <summary>Whether anything was written there, be it refused.</summary>
    public bool Has(string key) => _written.ContainsKey(key);

    /// <summary>Where a key stands, or would stand.</summary>
    public Origin PlaceOf(string key)
    {
        if (_written.TryGetValue(key, out var written))
        {
            return written.Origin;
        }

        var dot = key.LastIndexOf('.');
        var above = key.Length == 0 ? new Origin("") : PlaceOf(dot < 0 ? "" : key[..dot]);
        return above with { Key = above.Key.Length == 0 ? key : $"{above.Key}.{key[(dot + 1)..]}" };
    }

    /// <summary>The keys of a list's items. A single text is a list of one.</summary>
    public IReadOnlyList<string> Items(string list) => this[list] is not null ? [list]
        : [.. _written.Keys.Where(key => key.StartsWith($"{list}[", StringComparison.Ordinal) && key.IndexOf(']') == key.Length - 1)];

    /// <summary>The texts of a setting; one at most, unless it is a list.</summary>
    public IEnumerable<Written> TextsOf(Setting setting) =>
        Items(setting.Name).Select(key => this[key]).OfType<Written>().Select(setting.Form.Shown);

    /// <summary>A part of it, with paths that begin there.</summary>
    public WrittenValues Below(string key) => new(_written
        .Where(pair => pair.Key.StartsWith(key, StringComparison.Ordinal) && pair.Key.AsSpan(key.Length) is [] or ['.', ..])
        .Select(pair => KeyValuePair.Create(pair.Key == key ? "" : pair.Key[(key.Length + 1)..], pair.Value)));

    /// <summary>This where it speaks, the other where it is silent. Of two lists one counts, and not some items of each.</summary>
    public WrittenValues Over(WrittenValues lower)
    {
        var spoken = Texts.Select(pair => Root(pair.Key)).ToHashSet();
        return new(lower._written.Where(pair => !spoken.Contains(Root(pair.Key)))
            .Concat(_written.Where(pair => spoken.Contains(Root(pair.Key)))))
        {
            Beaten = lower,
        };
    }

    private static string Root(string key) => key.Split('[')[0];
}

/// <summary>A text and the place where it was written, so that a check after the merge still names the right one.</summary>
internal sealed record Written(string Text, Origin Origin)
{
    /// <summary>False: only the place counts.</summary>
    public bool HasText { get; init; } = true;

    /// <summary>What an error repeats of it; null: nothing, because it may hold a secret.</summary>
    public string? Shown { get; init; } = Text;

    public bool IsInFile => Origin.File is not null;

    /// <summary>A path of a file is relative to that file, as in Prometheus, so that it means the same from everywhere.</summary>
    public string Path => Origin.File is null || string.IsNullOrWhiteSpace(Text) || Text.Contains('\0') ? Text
        : System.IO.Path.GetFullPath(Text, System.IO.Path.GetDirectoryName(System.IO.Path.GetFullPath(Origin.File)) ?? "/");

    /// <summary>An empty flag is none, and takes a variable's or the file's value away; in the file it would be a slip.</summary>
    public bool IsNone => Text.Length == 0 && !IsInFile;

    public ConfigurationError Error(string message) => new(Origin, Shown, message);

    // A record prints all its members, and the text may be a password.
    public override string ToString() => $"{Origin.Key} {Shown}";
}

/// <summary>Where something was written, in the words of the user.</summary>
internal sealed record Origin(string Key, string? File = null, long? Line = null, long? Column = null);
