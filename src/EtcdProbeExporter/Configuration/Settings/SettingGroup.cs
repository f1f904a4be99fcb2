using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Configuration.Settings;

/// <summary>
/// Collects the settings that a class declares, so that each of them appears in <see cref="SettingCatalog"/>. It must be declared before
/// those settings because static fields are initialized in textual order.
/// </summary>
/// <param name="defaults">The section's default values.</param>
/// <param name="getSection">Gets the section of the configuration that these settings belong to.</param>
internal sealed class SettingGroup<TOwner, TSection>(
    TSection defaults, Func<TOwner, TSection> getSection, Func<TOwner, TSection, TOwner> setSection)
{
    private readonly List<Setting<TOwner>> _settings = [];

    public IReadOnlyList<Setting<TOwner>> All => _settings;

    public TSetting Add<TSetting>(TSetting setting)
        where TSetting : Setting<TOwner>
    {
        _settings.Add(setting);
        return setting;
    }

    /// <summary>Adds a single-valued setting. A null value means that it is not set.</summary>
    public Setting<TOwner, T> Add<T>(
        string names,
        ValueParser<T> parser,
        string help,
        Func<TSection, T> get,
        Func<TSection, T, TSection> set,
        string? defaultDescription = null,
        bool appliesToAllClusters = false) =>
        Add(new Setting<TOwner, T>(
            names, parser, help,
            owner => get(getSection(owner)) is { } value ? [value] : [],
            (owner, values) => setSection(owner, set(getSection(owner), values[^1])))
        {
            DefaultText = get(defaults) is { } defaultValue ? parser.Format(defaultValue) : null,
            DefaultDescription = defaultDescription,
            AppliesToAllClusters = appliesToAllClusters,
        });
}
