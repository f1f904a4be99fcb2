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

    public static string Format(ExporterConfiguration configuration)
    {
        var globalLines = FormatSections(SettingCatalog.Global.Where(setting => !setting.IsCheckOnly), configuration);
        var clusterLines = configuration.Clusters.SelectMany(FormatCluster);
        return string.Concat(globalLines.Append("clusters:").Concat(clusterLines).Select(line => $"{line}\n"));
    }

    /// <summary>Formats a cluster as an item of a YAML list.</summary>
    private static IEnumerable<string> FormatCluster(ClusterConfiguration cluster) =>
        FormatSections(SettingCatalog.PerCluster, cluster).Select((line, index) => index == 0 ? $"  - {line}" : $"    {line}");

    private static IEnumerable<string> FormatSections<TOwner>(IEnumerable<Setting<TOwner>> settings, TOwner owner) =>
        settings.GroupBy(setting => setting.Section).SelectMany(section =>
        {
            List<string> lines = [.. section.SelectMany(setting => setting.FormatYaml(owner))];
            return section.Key.Length == 0 || lines.Count == 0 ? lines : lines.Select(line => $"  {line}").Prepend($"{section.Key}:");
        });
}
