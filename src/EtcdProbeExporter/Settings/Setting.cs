namespace EtcdProbeExporter.Settings;

/// <summary>
/// The definition of a setting in <see cref="SettingTable"/>, or of a subcommand's own flag. Flag parsing, environment variables, the
/// configuration file, the help page, check-config, docs/configuration.md and the tests are all driven by these definitions.
/// </summary>
/// <param name="names">The key path, flags and environment variables of the setting, separated by spaces.</param>
internal abstract class Setting(string names, ValueForm form, string help)
{
    /// <summary>
    /// The key path in the file, such as <c>probe.interval</c> (relative to its cluster), or null if the file cannot set it.
    /// </summary>
    public string? Path { get; } = names.Split(' ').FirstOrDefault(name => char.IsAsciiLetterLower(name[0]));

    /// <summary>The flags, including their dashes. The first is the primary name, and the others are aliases.</summary>
    public IReadOnlyList<string> Flags { get; } = [.. names.Split(' ').Where(name => name[0] == '-')];

    /// <summary>
    /// The etcdctl environment variables. Any after the first are v2 API names, which are read only if the first is not set.
    /// </summary>
    public IReadOnlyList<string> Variables { get; } = [.. names.Split(' ').Where(name => char.IsAsciiLetterUpper(name[0]))];

    public string? Flag => Flags is [var flag, ..] ? flag : null;

    public string? Variable => Variables is [var variable, ..] ? variable : null;

    /// <summary>The key of the setting in <see cref="WrittenValues"/>.</summary>
    public string Name => Path ?? Flag!;

    /// <summary>
    /// The mapping that contains the setting in the file, such as <c>probe</c>. It is empty for a direct key of the cluster.
    /// </summary>
    public string Section => Path?.Split('.') is [var section, _] ? section : "";

    /// <summary>The key of the setting within its section.</summary>
    public string Key => Name.Split('.')[^1];

    public ValueForm Form => form;

    /// <summary>The help text. It omits the default, limits and environment variable, which are appended automatically.</summary>
    public string Help => help;

    /// <summary>The default value as a user would write it, or null if there is none.</summary>
    public string? DefaultText { get; init; }

    /// <summary>A description of the default, for a default that cannot be written as a value.</summary>
    public string? DefaultInWords { get; init; }

    /// <summary>
    /// Whether the flag applies to every cluster in the file. Other cluster flags are rejected if there are multiple clusters.
    /// </summary>
    public bool IsForAllClusters { get; init; }

    /// <summary>Whether only the <c>check</c> subcommand accepts the setting.</summary>
    public bool IsOfCheck => CheckSettings.Rows.All.Contains(this);

    public bool IsRepeatable { get; init; }

    /// <summary>Reports and discards values that cannot be parsed, even if another source would override them.</summary>
    public virtual void Check(WrittenValues values, ConfigurationErrors errors)
    {
        foreach (var written in values.TextsOf(this).ToList())
        {
            if (errors.Refuse(written, form.Objection(written)))
            {
                values.Refuse(this);
            }
        }
    }
}

/// <typeparam name="TOwner">The configuration record that contains the setting.</typeparam>
internal abstract class Setting<TOwner>(string names, ValueForm form, string help) : Setting(names, form, help)
{
    /// <summary>Returns the configuration with the setting's values applied, and records any validation errors.</summary>
    public abstract TOwner Apply(TOwner owner, WrittenValues values, NamedFiles files);

    /// <summary>Formats the current values as a user would write them. The result is empty if the setting is not set.</summary>
    public abstract IEnumerable<string> Print(TOwner owner);

    /// <summary>Formats the key and values as YAML lines. A setting that exists only as a flag is formatted as a comment.</summary>
    public IEnumerable<string> Lines(TOwner owner) =>
        Path is null ? Print(owner).Select(value => $"# {Flag}={value}")
        : IsRepeatable && Print(owner).Any() ? Print(owner).Select(value => $"  - {value}").Prepend($"{Key}:")
        : Print(owner).Select(value => $"{Key}: {value}");
}

/// <summary>
/// A setting whose values are parsed individually. It uses getter and setter delegates because reflection is not trim-safe.
/// </summary>
internal sealed class Setting<TOwner, T>(
    string names, ValueForm<T> form, string help, Func<TOwner, IReadOnlyList<T>> get, Func<TOwner, IReadOnlyList<T>, TOwner> set)
    : Setting<TOwner>(names, form, help)
{
    public new ValueForm<T> Form { get; } = form;

    public override TOwner Apply(TOwner owner, WrittenValues values, NamedFiles files)
    {
        var read = new List<T>();
        foreach (var written in values.TextsOf(this))
        {
            read.Add(Form.Parse(written).Value);
            files.Errors.Refuse(written, Form.Limit(read[^1]));
            Form.Inspect?.Invoke(written, files);
        }

        return read.Count == 0 ? owner : set(owner, read);
    }

    public override IEnumerable<string> Print(TOwner owner) => get(owner).Select(value =>
        Form.IsSecret ? QuotedText.Of(EffectiveConfiguration.Secret)
        : Path is not null && value is string text ? QuotedText.WhereNeeded(text)
        : Form.Print(value));
}

/// <summary>
/// Collects the settings that a class declares, so that each of them appears in <see cref="SettingTable"/>. It must be declared before
/// those settings because static fields are initialized in textual order.
/// </summary>
/// <param name="defaults">The section's default values.</param>
/// <param name="part">Gets the section of the configuration that these settings belong to.</param>
internal sealed class SettingRows<TOwner, TPart>(TPart defaults, Func<TOwner, TPart> part, Func<TOwner, TPart, TOwner> with)
{
    private readonly List<Setting<TOwner>> _rows = [];

    public IReadOnlyList<Setting<TOwner>> All => _rows;

    public TSetting Add<TSetting>(TSetting row)
        where TSetting : Setting<TOwner>
    {
        _rows.Add(row);
        return row;
    }

    /// <summary>Adds a single-valued setting. A null value means that it is not set.</summary>
    public Setting<TOwner, T> Add<T>(
        string names,
        ValueForm<T> form,
        string help,
        Func<TPart, T> get,
        Func<TPart, T, TPart> set,
        string? otherwise = null,
        bool isForAllClusters = false) =>
        Add(new Setting<TOwner, T>(
            names, form, help,
            owner => get(part(owner)) is { } value ? [value] : [], (owner, values) => with(owner, set(part(owner), values[^1])))
        {
            DefaultText = get(defaults) is { } preset ? form.Print(preset) : null,
            DefaultInWords = otherwise,
            IsForAllClusters = isForAllClusters,
        });
}
