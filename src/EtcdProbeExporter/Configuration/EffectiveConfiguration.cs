using EtcdProbeExporter.Configuration.Settings;

namespace EtcdProbeExporter.Configuration;

/// <summary>
/// Formats the effective configuration as YAML that can be loaded again. Secrets are redacted, and settings that exist only as flags become
/// comments.
/// </summary>
internal static class EffectiveConfiguration
{
    /// <summary>The text that is printed instead of a secret.</summary>
    public const string SecretPlaceholder = "<secret>";

    public static string Format(ExporterConfiguration configuration) => string.Concat(
        FormatSections(SettingCatalog.Global.Where(setting => !setting.IsCheckOnly), configuration).Append("clusters:")
            .Concat(configuration.Clusters.SelectMany(cluster =>
                FormatSections(SettingCatalog.PerCluster, cluster).Select((line, index) => $"{(index == 0 ? "  - " : "    ")}{line}")))
            .Select(line => $"{line}\n"));

    private static IEnumerable<string> FormatSections<TOwner>(IEnumerable<Setting<TOwner>> settings, TOwner owner) =>
        settings.GroupBy(setting => setting.Section).SelectMany(section =>
        {
            List<string> lines = [.. section.SelectMany(setting => setting.FormatYaml(owner))];
            return section.Key.Length == 0 || lines.Count == 0 ? lines : lines.Select(line => $"  {line}").Prepend($"{section.Key}:");
        });
}
