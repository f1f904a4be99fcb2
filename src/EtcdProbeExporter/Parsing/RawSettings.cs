namespace EtcdProbeExporter.Parsing;

/// <summary>
/// The unparsed values from a configuration source, keyed by path, such as <c>clusters[0].probe.interval</c>. The configuration file
/// produces one instance, and flags and environment variables produce another that is merged over it.
/// </summary>
internal sealed class RawSettings(params IEnumerable<KeyValuePair<string, RawSetting>> values)
{
    private readonly Dictionary<string, RawSetting> _values = new(values);

    /// <summary>The lower-precedence values that these were merged over, or null if this is not the result of a merge.</summary>
    public RawSettings? Overridden { get; private init; }

    /// <summary>Gets a scalar value. Returns null if the key is not set, holds a mapping or a list, or was discarded.</summary>
    public RawSetting? this[string key] => _values.GetValueOrDefault(key) is { HasText: true } text ? text : null;

    /// <inheritdoc cref="this[string]"/>
    public RawSetting? this[ISetting setting] => this[setting.Name] is { } text ? setting.Parser.Redact(text) : null;

    public IEnumerable<KeyValuePair<string, RawSetting>> Scalars => _values.Where(pair => pair.Value.HasText);

    public void Add(string key, RawSetting raw) => _values[key] = raw;

    /// <summary>Reports and discards the values that the given settings cannot parse. Returns this instance.</summary>
    public RawSettings DiscardInvalid(IEnumerable<ISetting> settings, ConfigurationErrors errors)
    {
        foreach (var setting in settings)
        {
            setting.Validate(this, errors);
        }

        return this;
    }

    /// <summary>Discards a setting's values. Their keys remain, so that an invalid value is not also reported as missing.</summary>
    public void Discard(ISetting setting)
    {
        foreach (var key in _values.Keys.Where(key => GetRootKey(key) == setting.Name).ToList())
        {
            _values[key] = _values[key] with { HasText = false };
        }
    }

    /// <summary>Returns whether the key is present, even if its value was discarded.</summary>
    public bool Has(string key) => _values.ContainsKey(key);

    /// <summary>Gets the location of a key. For a missing key, the location is derived from its closest parent.</summary>
    public SettingOrigin GetOrigin(string key)
    {
        if (_values.TryGetValue(key, out var raw))
        {
            return raw.Origin;
        }

        if (key.Length == 0)
        {
            return new SettingOrigin("");
        }

        var dot = key.LastIndexOf('.');
        var parent = GetOrigin(dot < 0 ? "" : key[..dot]);
        return parent with { Key = parent.Key.Length == 0 ? key : $"{parent.Key}.{key[(dot + 1)..]}" };
    }

    /// <summary>Gets the keys of a list's items. A scalar counts as a list with one item.</summary>
    public IReadOnlyList<string> GetItemKeys(string list) => this[list] is not null ? [list]
        : [.. _values.Keys.Where(key => key.StartsWith($"{list}[", StringComparison.Ordinal) && key.IndexOf(']') == key.Length - 1)];

    /// <summary>Gets the values of a setting. Only a repeatable setting can have more than one.</summary>
    public IEnumerable<RawSetting> GetValues(ISetting setting) =>
        GetItemKeys(setting.Name).Select(key => this[key]).OfType<RawSetting>().Select(setting.Parser.Redact);

    /// <summary>Gets the values under a key, with paths relative to that key.</summary>
    public RawSettings GetSection(string key) => new(_values
        .Where(pair => pair.Key.StartsWith(key, StringComparison.Ordinal) && pair.Key.AsSpan(key.Length) is [] or ['.', ..])
        .Select(pair => KeyValuePair.Create(pair.Key == key ? "" : pair.Key[(key.Length + 1)..], pair.Value)));

    /// <summary>
    /// Gets the section of each item of a list of mappings. The keys are grouped first, because scanning all of them for each of thousands
    /// of clusters would take seconds.
    /// </summary>
    public IEnumerable<RawSettings> GetItemSections(string list)
    {
        var byItem = _values.ToLookup(pair => pair.Key[..(pair.Key.IndexOf(']') + 1)]);
        return GetItemKeys(list).Select(key => new RawSettings(byItem[key]).GetSection(key));
    }

    /// <summary>Merges these values over lower-precedence ones. A list replaces the other list entirely.</summary>
    public RawSettings MergeOver(RawSettings lower)
    {
        var overridingKeys = Scalars.Select(pair => GetRootKey(pair.Key)).ToHashSet();
        return new(lower._values.Where(pair => !overridingKeys.Contains(GetRootKey(pair.Key)))
            .Concat(_values.Where(pair => overridingKeys.Contains(GetRootKey(pair.Key)))))
        {
            Overridden = lower,
        };
    }

    private static string GetRootKey(string key) => key.Split('[')[0];
}

/// <summary>The location of a value: its flag, environment variable or key path, and its position if it is in a file.</summary>
internal sealed record SettingOrigin(string Key, string? File = null, long? Line = null, long? Column = null);
