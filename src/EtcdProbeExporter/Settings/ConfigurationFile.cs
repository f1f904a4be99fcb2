namespace EtcdProbeExporter.Settings;

/// <summary>The YAML file of <c>--config.file</c>.</summary>
internal static class ConfigurationFile
{
    public static readonly SettingRows<ExporterConfiguration, ExporterConfiguration> Rows = new(
        ExporterConfiguration.Default, exporter => exporter, (_, exporter) => exporter);

    /// <summary>Read by the loader and no part of the configuration.</summary>
    public static readonly Setting Location = Rows.Add(
        "--config.file", ValueForms.Name with { Name = "file" }, "Configuration file (YAML). Unknown keys are errors.",
        _ => null!, (exporter, _) => exporter, otherwise: "none");

    public static readonly Setting AutoReloadInterval = Rows.Add(
        "--config.auto-reload-interval", ValueForms.OffOrBetween(TimeSpan.FromSeconds(1), TimeSpan.FromDays(1)),
        "How often to check the configuration file for changes. A change triggers a reload, as SIGHUP does.",
        exporter => exporter.AutoReloadInterval, (exporter, interval) => exporter with { AutoReloadInterval = interval });

    public const string Clusters = "clusters";

    /// <summary>
    /// Without clusters the file is good only where something else names the endpoints: a template that came out empty must not send the
    /// probes, and their writes, to whatever listens on this machine.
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

    /// <summary>A list may also be written as a single text, and an endpoint as a mapping.</summary>
    private static IEnumerable<string> KeysOf(Setting setting) => setting.Path is not { } path ? []
        : !setting.IsRepeatable ? [path]
        : setting != ClusterSettings.Endpoints ? [path, $"{path}[]"]
        : [path, $"{path}[]", .. EndpointsSetting.KeysOfAnEndpoint.Select(key => $"{path}[].{key}")];
}
