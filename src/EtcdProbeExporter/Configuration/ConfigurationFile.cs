using EtcdProbeExporter.Configuration.Settings;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Configuration;

/// <summary>Reads the YAML file given by <c>--config.file</c>, and declares the flags that control it.</summary>
internal static class ConfigurationFile
{
    public static readonly SettingGroup<ExporterConfiguration, ExporterConfiguration> Group = new(
        ExporterConfiguration.Default, exporter => exporter, (_, exporter) => exporter);

    /// <summary>The path of the file. Only the loader uses it, and it is not stored in the configuration.</summary>
    public static readonly Setting Location = Group.Add(
        "--config.file", ValueParsers.Name with { Name = "file" }, "Configuration file (YAML). Unknown keys are errors.",
        _ => null!, (exporter, _) => exporter, defaultDescription: "none");

    public static readonly Setting AutoReloadInterval = Group.Add(
        "--config.auto-reload-interval", ValueParsers.OffOrBetween(TimeSpan.FromSeconds(1), TimeSpan.FromDays(1)),
        "How often to check the configuration file for changes. A change triggers a reload, as SIGHUP does.",
        exporter => exporter.AutoReloadInterval, (exporter, interval) => exporter with { AutoReloadInterval = interval });

    public const string ClustersKey = "clusters";

    /// <summary>
    /// Parses the file. A file without clusters is valid only if a flag or an environment variable specifies the endpoints. Otherwise, a
    /// template that rendered empty would send probe writes to whichever etcd listens on localhost.
    /// </summary>
    public static RawSettings Read(string text, string file, bool requireEndpoints, ConfigurationErrors errors)
    {
        string[] knownKeys =
        [
            .. SettingCatalog.PerCluster.SelectMany(GetKeyPaths).Select(key => $"{ClustersKey}[].{key}"),
            .. SettingCatalog.Global.SelectMany(GetKeyPaths),
        ];
        var values = new YamlFile(file, knownKeys, errors) { GetKeyHint = ShardSettings.GetKeyHint }.Read(text);
        if (requireEndpoints && !values.Has(ClustersKey) && !errors.Errors.Any(error => error.File == file && !error.Key.Contains('.')))
        {
            var problem = values.Has("") ? "the file defines no clusters" : "the file is empty or contains only comments";
            errors.Add(new SettingOrigin(ClustersKey, file),
                $"{problem}, so there are no endpoints to probe; set them in the file, with --endpoints or in ETCDCTL_ENDPOINTS");
        }

        return values.DiscardInvalid(SettingCatalog.Global, errors);
    }

    /// <summary>Gets the key paths that a setting accepts. A list can also be a scalar, and an endpoint can also be a mapping.</summary>
    private static string[] GetKeyPaths(Setting setting)
    {
        if (setting.Path is not { } path)
        {
            return [];
        }

        if (setting == ClusterSettings.Endpoints)
        {
            return [path, $"{path}[]", .. EndpointsSetting.EndpointKeys.Select(key => $"{path}[].{key}")];
        }

        return setting.IsRepeatable ? [path, $"{path}[]"] : [path];
    }
}
