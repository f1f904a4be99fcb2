namespace EtcdProbeExporter.Settings;

/// <summary>Reads the YAML file given by <c>--config.file</c>, and declares the flags that control it.</summary>
internal static class ConfigurationFile
{
    public static readonly SettingRows<ExporterConfiguration, ExporterConfiguration> Rows = new(
        ExporterConfiguration.Default, exporter => exporter, (_, exporter) => exporter);

    /// <summary>The path of the file. Only the loader uses it, and it is not stored in the configuration.</summary>
    public static readonly Setting Location = Rows.Add(
        "--config.file", ValueForms.Name with { Name = "file" }, "Configuration file (YAML). Unknown keys are errors.",
        _ => null!, (exporter, _) => exporter, otherwise: "none");

    public static readonly Setting AutoReloadInterval = Rows.Add(
        "--config.auto-reload-interval", ValueForms.OffOrBetween(TimeSpan.FromSeconds(1), TimeSpan.FromDays(1)),
        "How often to check the configuration file for changes. A change triggers a reload, as SIGHUP does.",
        exporter => exporter.AutoReloadInterval, (exporter, interval) => exporter with { AutoReloadInterval = interval });

    public const string Clusters = "clusters";

    /// <summary>
    /// Parses the file. A file without clusters is valid only if a flag or an environment variable specifies the endpoints. Otherwise, a
    /// template that rendered empty would send probe writes to whichever etcd listens on localhost.
    /// </summary>
    public static WrittenValues Read(string text, string file, bool mustNameEndpoints, ConfigurationErrors errors)
    {
        string[] known =
        [
            .. SettingTable.OfCluster.SelectMany(KeysOf).Select(key => $"{Clusters}[].{key}"),
            .. SettingTable.OfExporter.SelectMany(KeysOf),
        ];
        var values = new YamlFile(file, known, errors).Read(text);
        if (mustNameEndpoints && !values.Has(Clusters) && !errors.Errors.Any(error => error.File == file && !error.Key.Contains('.')))
        {
            var found = values.Has("") ? "the file defines no clusters" : "the file is empty or contains only comments";
            errors.Refuse(new Origin(Clusters, file),
                $"{found}, so there are no endpoints to probe; set them in the file, with --endpoints or in ETCDCTL_ENDPOINTS");
        }

        return values.Checked(SettingTable.OfExporter, errors);
    }

    /// <summary>Gets the key paths that a setting accepts. A list can also be a scalar, and an endpoint can also be a mapping.</summary>
    private static IEnumerable<string> KeysOf(Setting setting) => setting.Path is not { } path ? []
        : !setting.IsRepeatable ? [path]
        : setting != ClusterSettings.Endpoints ? [path, $"{path}[]"]
        : [path, $"{path}[]", .. EndpointsSetting.KeysOfAnEndpoint.Select(key => $"{path}[].{key}")];
}
