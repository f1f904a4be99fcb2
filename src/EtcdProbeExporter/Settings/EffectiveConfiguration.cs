namespace EtcdProbeExporter.Settings;

/// <summary>
/// The configuration in effect, as a YAML file that loads again; secrets are replaced, flags that have no place in the file are comments.
/// </summary>
internal static class EffectiveConfiguration
{
    /// <summary>What stands in place of a secret.</summary>
    public const string Secret = "<secret>";

    public static string Print(ExporterConfiguration configuration) => string.Concat(
        Lines(SettingTable.OfExporter.Where(setting => !setting.IsOfCheck), configuration).Append("clusters:")
            .Concat(configuration.Clusters.SelectMany(cluster =>
                Lines(SettingTable.OfCluster, cluster).Select((line, index) => $"{(index == 0 ? "  - " : "    ")}{line}")))
            .Select(line => $"{line}\n"));

    private static IEnumerable<string> Lines<TOwner>(IEnumerable<Setting<TOwner>> settings, TOwner owner) =>
        settings.GroupBy(setting => setting.Section).SelectMany(rows =>
        {
            List<string> lines = [.. rows.SelectMany(setting => setting.Lines(owner))];
            return rows.Key.Length == 0 || lines.Count == 0 ? lines : lines.Select(line => $"  {line}").Prepend($"{rows.Key}:");
        });
}
