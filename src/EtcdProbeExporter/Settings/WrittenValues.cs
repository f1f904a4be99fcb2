namespace EtcdProbeExporter.Settings;

/// <summary>
/// The unparsed values from a configuration source, keyed by path, such as <c>clusters[0].probe.interval</c>. The configuration file
/// produces one instance, and flags and environment variables produce another that is merged over it.
/// </summary>
internal sealed class WrittenValues(params IEnumerable<KeyValuePair<string, Written>> written)
{
    private readonly Dictionary<string, Written> _written = new(written);

    /// <summary>The lower-precedence values that these were merged over, or null if this is not the result of a merge.</summary>
    public WrittenValues? Beaten { get; private init; }

    /// <summary>Gets a scalar value. Returns null if the key is not set, holds a mapping or a list, or was discarded.</summary>
    public Written? this[string key] => _written.GetValueOrDefault(key) is { HasText: true } text ? text : null;

    /// <inheritdoc cref="this[string]"/>
    public Written? this[Setting setting] => this[setting.Name] is { } text ? setting.Form.Shown(text) : null;

    public IEnumerable<KeyValuePair<string, Written>> Texts => _written.Where(pair => pair.Value.HasText);

    public void Add(string key, Written written) => _written[key] = written;

    /// <summary>Reports and discards the values that the given settings cannot parse. Returns this instance.</summary>
    public WrittenValues Checked(IEnumerable<Setting> settings, ConfigurationErrors errors)
    {
        foreach (var setting in settings)
        {
            setting.Check(this, errors);
        }

        return this;
    }

    /// <summary>Discards a setting's values. Their keys remain, so that an invalid value is not also reported as missing.</summary>
    public void Refuse(Setting setting)
    {
        foreach (var key in _written.Keys.Where(key => Root(key) == setting.Name).ToList())
        {
            _written[key] = _written[key] with { HasText = false };
        }
    }

    /// <summary>Returns whether the key is present, even if its value was discarded.</summary>
    public bool Has(string key) => _written.ContainsKey(key);

    /// <summary>Gets the location of a key. For a missing key, the location is derived from its closest parent.</summary>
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

    /// <summary>Gets the keys of a list's items. A scalar counts as a list with one item.</summary>
    public IReadOnlyList<string> Items(string list) => this[list] is not null ? [list]
        : [.. _written.Keys.Where(key => key.StartsWith($"{list}[", StringComparison.Ordinal) && key.IndexOf(']') == key.Length - 1)];

    /// <summary>Gets the values of a setting. Only a repeatable setting can have more than one.</summary>
    public IEnumerable<Written> TextsOf(Setting setting) =>
        Items(setting.Name).Select(key => this[key]).OfType<Written>().Select(setting.Form.Shown);

    /// <summary>Gets the values under a key, with paths relative to that key.</summary>
    public WrittenValues Below(string key) => new(_written
        .Where(pair => pair.Key.StartsWith(key, StringComparison.Ordinal) && pair.Key.AsSpan(key.Length) is [] or ['.', ..])
        .Select(pair => KeyValuePair.Create(pair.Key == key ? "" : pair.Key[(key.Length + 1)..], pair.Value)));

    /// <summary>Merges these values over lower-precedence ones. A list replaces the other list entirely.</summary>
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

/// <summary>An unparsed value and its location, so that errors found after merging still point to the right source.</summary>
internal sealed record Written(string Text, Origin Origin)
{
    /// <summary>Whether there is a scalar value. If false, this instance only records the location of a key.</summary>
    public bool HasText { get; init; } = true;

    /// <summary>The text to show in error messages, or null if the value may contain a secret.</summary>
    public string? Shown { get; init; } = Text;

    public bool IsInFile => Origin.File is not null;

    /// <summary>
    /// The value as a path. As in Prometheus, a path in a file is resolved against that file's directory, so that it does not depend on the
    /// working directory.
    /// </summary>
    public string Path => Origin.File is null || string.IsNullOrWhiteSpace(Text) || Text.Contains('\0') ? Text
        : System.IO.Path.GetFullPath(Text, System.IO.Path.GetDirectoryName(System.IO.Path.GetFullPath(Origin.File)) ?? "/");

    /// <summary>
    /// Whether this is an empty flag, which clears the value from an environment variable or the file. An empty value in the file is
    /// treated as a mistake instead.
    /// </summary>
    public bool IsNone => Text.Length == 0 && !IsInFile;

    public ConfigurationError Error(string message) => new(Origin, Shown, message);

    // The generated ToString would print Text, which may be a password.
    public override string ToString() => $"{Origin.Key} {Shown}";
}

/// <summary>The location of a value: its flag, environment variable or key path, and its position if it is in a file.</summary>
internal sealed record Origin(string Key, string? File = null, long? Line = null, long? Column = null);
