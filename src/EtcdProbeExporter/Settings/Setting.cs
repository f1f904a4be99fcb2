namespace EtcdProbeExporter.Settings;

/// <summary>
/// All there is to know about a setting: a row of <see cref="SettingTable"/>, or a flag of one verb. Command line, variables, the file,
/// the help page, check-config, docs/configuration.md and the tests are made from it.
/// </summary>
/// <param name="names">What it is called in the file, as a flag and as a variable, with blanks between them.</param>
internal abstract class Setting(string names, ValueForm form, string help)
{
    /// <summary>Where it stands in the file: <c>probe.interval</c>, within its cluster. Null: it has no place there.</summary>
    public string? Path { get; } = names.Split(' ').FirstOrDefault(name => char.IsAsciiLetterLower(name[0]));

    /// <summary>With their dashes, the one that is shown first.</summary>
    public IReadOnlyList<string> Flags { get; } = [.. names.Split(' ').Where(name => name[0] == '-')];

    /// <summary>Of etcdctl. Those behind the first are what it called it for the v2 API, and are read where the first is not set.</summary>
    public IReadOnlyList<string> Variables { get; } = [.. names.Split(' ').Where(name => char.IsAsciiLetterUpper(name[0]))];

    public string? Flag => Flags is [var flag, ..] ? flag : null;

    public string? Variable => Variables is [var variable, ..] ? variable : null;

    /// <summary>Its key in <see cref="WrittenValues"/>.</summary>
    public string Name => Path ?? Flag!;

    /// <summary>The mapping of the file that holds it: <c>probe</c>; empty: the cluster itself.</summary>
    public string Section => Path?.Split('.') is [var section, _] ? section : "";

    /// <summary>Its key in that mapping.</summary>
    public string Key => Name.Split('.')[^1];

    public ValueForm Form => form;

    /// <summary>One sentence without default, limits and variable, which are added to it.</summary>
    public string Help => help;

    /// <summary>As it would be written; null: there is none.</summary>
    public string? DefaultText { get; init; }

    /// <summary>Where the default is no value that could be written.</summary>
    public string? DefaultInWords { get; init; }

    /// <summary>Its flag is meant for all clusters of the file. Others are refused beside a file with several clusters.</summary>
    public bool IsForAllClusters { get; init; }

    /// <summary>An option of the verb <c>check</c>: other verbs refuse it.</summary>
    public bool IsOfCheck => CheckSettings.Rows.All.Contains(this);

    public bool IsRepeatable { get; init; }

    /// <summary>Takes out what cannot be read, which is then an error, whatever beats it later.</summary>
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

/// <typeparam name="TOwner">The part of the configuration that it is a setting of.</typeparam>
internal abstract class Setting<TOwner>(string names, ValueForm form, string help) : Setting(names, form, help)
{
    /// <summary>Puts what was written into the configuration, and what speaks against it into the errors.</summary>
    public abstract TOwner Apply(TOwner owner, WrittenValues values, NamedFiles files);

    /// <summary>As it would be written; none: it is not set.</summary>
    public abstract IEnumerable<string> Print(TOwner owner);

    /// <summary>Key and value as lines of YAML; a comment where it has no place in the file.</summary>
    public IEnumerable<string> Lines(TOwner owner) =>
        Path is null ? Print(owner).Select(value => $"# {Flag}={value}")
        : IsRepeatable && Print(owner).Any() ? Print(owner).Select(value => $"  - {value}").Prepend($"{Key}:")
        : Print(owner).Select(value => $"{Key}: {value}");
}

/// <summary>A setting whose values are read one by one. Getter and setter are lambdas: reflection would not survive trimming.</summary>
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
/// Collects the rows that a class declares, so that a declared one is in the table. Stands first in its class: static fields are
/// initialized from top to bottom.
/// </summary>
/// <param name="defaults">What is in force where nothing is written.</param>
/// <param name="part">The part of the configuration that the rows set.</param>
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

    /// <summary>A setting with a single value; a null is none.</summary>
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
