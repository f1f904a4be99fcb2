using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Configuration.Settings;

/// <summary>
/// The definition of a setting in <see cref="SettingCatalog"/>, or of a subcommand's own flag. Flag parsing, environment variables, the
/// configuration file, the help page, check-config, docs/configuration.md and the tests are all driven by these definitions.
/// </summary>
/// <param name="names">The key path, flags and environment variables of the setting, separated by spaces.</param>
internal abstract class Setting(string names, ValueParser parser, string help) : ISetting
{
    /// <summary>
    /// The key path in the file, such as <c>probe.interval</c> (relative to its cluster), or null if the file cannot set it.
    /// </summary>
    public string? Path { get; } = names.Split(' ').FirstOrDefault(name => char.IsAsciiLetterLower(name[0]));

    /// <summary>The flags, including their dashes. The first is the primary name, and the others are aliases.</summary>
    public IReadOnlyList<string> Flags { get; } = [.. names.Split(' ').Where(name => name[0] == '-')];

    /// <summary>
    /// The environment variables. Any after the first are etcdctl's v2 API names, which are read only if the first is not set.
    /// </summary>
    public IReadOnlyList<string> Variables { get; } = [.. names.Split(' ').Where(name => char.IsAsciiLetterUpper(name[0]))];

    public string? Flag => Flags is [var flag, ..] ? flag : null;

    public string? Variable => Variables is [var variable, ..] ? variable : null;

    /// <summary>The key of the setting in <see cref="RawSettings"/>.</summary>
    public string Name => Path ?? Flag!;

    /// <summary>
    /// The mapping that contains the setting in the file, such as <c>probe</c>. It is empty for a direct key of the cluster.
    /// </summary>
    public string Section => Path?.Split('.') is [var section, _] ? section : "";

    /// <summary>The key of the setting within its section.</summary>
    public string Key => Name.Split('.')[^1];

    public ValueParser Parser => parser;

    /// <summary>The help text. It omits the default, limits and environment variable, which are appended automatically.</summary>
    public string Help => help;

    /// <summary>The default value as a user would write it, or null if there is none.</summary>
    public string? DefaultText { get; init; }

    /// <summary>A description of the default, for a default that cannot be written as a value.</summary>
    public string? DefaultDescription { get; init; }

    /// <summary>
    /// Whether the flag applies to every cluster in the file. Other cluster flags are rejected if there are multiple clusters.
    /// </summary>
    public bool AppliesToAllClusters { get; init; }

    /// <summary>Whether only the <c>check</c> subcommand accepts the setting.</summary>
    public bool IsCheckOnly => CheckSettings.Group.All.Contains(this);

    public bool IsRepeatable { get; init; }

    /// <summary>Reports and discards values that cannot be parsed, even if another source would override them.</summary>
    public virtual void Validate(RawSettings values, ConfigurationErrors errors)
    {
        foreach (var raw in values.GetValues(this).ToList())
        {
            if (errors.Add(raw, parser.GetParseError(raw)))
            {
                values.Discard(this);
            }
        }
    }
}

/// <typeparam name="TOwner">The configuration record that contains the setting.</typeparam>
internal abstract class Setting<TOwner>(string names, ValueParser parser, string help) : Setting(names, parser, help)
{
    /// <summary>Returns the configuration with the setting's values applied, and records any validation errors.</summary>
    public abstract TOwner Apply(TOwner owner, RawSettings values, SettingFileReader files);

    /// <summary>Formats the current values as a user would write them. The result is empty if the setting is not set.</summary>
    public abstract IEnumerable<string> FormatValues(TOwner owner);

    /// <summary>Formats the key and values as YAML lines. A setting that exists only as a flag is formatted as a comment.</summary>
    public IEnumerable<string> FormatYaml(TOwner owner)
    {
        var values = FormatValues(owner).ToList();
        if (Path is null)
        {
            return values.Select(value => $"# {Flag}={value}");
        }

        if (IsRepeatable && values.Count > 0)
        {
            return values.Select(value => $"  - {value}").Prepend($"{Key}:");
        }

        return values.Select(value => $"{Key}: {value}");
    }
}

/// <summary>
/// A setting whose values are parsed individually. It uses getter and setter delegates because reflection is not trim-safe.
/// </summary>
internal sealed class Setting<TOwner, T>(
    string names, ValueParser<T> parser, string help, Func<TOwner, IReadOnlyList<T>> get, Func<TOwner, IReadOnlyList<T>, TOwner> set)
    : Setting<TOwner>(names, parser, help)
{
    public new ValueParser<T> Parser { get; } = parser;

    public override TOwner Apply(TOwner owner, RawSettings values, SettingFileReader files)
    {
        var parsed = new List<T>();
        foreach (var raw in values.GetValues(this))
        {
            parsed.Add(Parser.Parse(raw).Value);
            files.Errors.Add(raw, Parser.Constraint(parsed[^1]));
            Parser.ValidateFile?.Invoke(raw, files);
        }

        return parsed.Count == 0 ? owner : set(owner, parsed);
    }

    public override IEnumerable<string> FormatValues(TOwner owner) => get(owner).Select(FormatValue);

    private string FormatValue(T value)
    {
        if (Parser.IsSecret)
        {
            return QuotedText.Quote(EffectiveConfiguration.SecretPlaceholder);
        }

        var text = Parser.Format(value);
        return Path is not null && value is string ? QuotedText.QuoteIfNeeded(text) : text;
    }
}
