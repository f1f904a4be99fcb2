namespace EtcdProbeExporter.Settings;

/// <summary>
/// Lays flags and variables over the file, and reads the settings from the result. Call <see cref="LoadAgain"/> to reload: the file is read
/// anew, flags and variables stay what they were at the start of the process. The file reader throws as File.ReadAllText does; flags have
/// the names of the table (<see cref="SettingTable"/>) and their values in the order in which they were given.
/// </summary>
internal sealed class ConfigurationLoader(
    IReadOnlyDictionary<string, IReadOnlyList<string>> flags, Func<string, string?> variable, Func<string, string> readFile)
{
    private volatile Tuple<ConfigurationResult, NamedFiles>? _accepted;

    /// <summary>Of all variables that there are, so that those which are not read can be told.</summary>
    public IEnumerable<string> VariableNames { get; init; } = [];

    /// <inheritdoc cref="NamedFiles.SkipsPem"/>
    public bool SkipsPem { get; init; }

    public ConfigurationResult Load() => Load(SettingTable.OfExporter, isWhole: true);

    /// <summary>
    /// For a process that runs already: without the web configuration file, which the web side follows by itself. A broken one must not
    /// keep a changed cluster from being probed. Files that say the same are not parsed again: those of a large fleet hold up its probes.
    /// </summary>
    public ConfigurationResult LoadAgain() =>
        _accepted is var (result, files) && files.AreUnchanged() ? result : Load(WithoutWebFile, isWhole: true);

    /// <summary>
    /// What flags and variables say of the exporter, for a question to the one that runs. It goes on when its files are broken, or half
    /// renewed, and a container's health check must not end it then.
    /// </summary>
    public ConfigurationResult LoadFlags() => Load(WithoutWebFile, isWhole: false);

    private static IEnumerable<Setting<ExporterConfiguration>> WithoutWebFile =>
        SettingTable.OfExporter.Where(setting => setting != WebSettings.ConfigFile);

    private ConfigurationResult Load(IEnumerable<Setting<ExporterConfiguration>> settings, bool isWhole)
    {
        var errors = new ConfigurationErrors();
        var files = new NamedFiles(readFile, errors) { SkipsPem = SkipsPem };
        var typed = TypedValues.Read(SettingTable.All, flags, variable, errors);
        EtcdctlVariables.Judge(VariableNames, variable, typed, errors);
        var file = isWhole && typed[ConfigurationFile.Location] is { } path && files.Read(path) is { } text
            ? ConfigurationFile.Read(text, path.Text, mustNameEndpoints: !ClusterSettings.NameEndpoints(typed), errors)
            : new WrittenValues();
        var exporter = settings.Aggregate(
            ExporterConfiguration.Default, (configuration, setting) => setting.Apply(configuration, typed.Over(file), files));

        List<WrittenValues> written = isWhole ? Clusters(typed, file, errors) : [];
        List<ClusterConfiguration> clusters = [.. written.Select(values => ClusterSettings.Build(values, files))];
        RefuseSameNames(written, clusters, errors);
        var result = new ConfigurationResult
        {
            Configuration = errors.HasErrors ? null : exporter with { Clusters = clusters },
            Errors = errors.Errors,
            Warnings = errors.Warnings,
        };
        _accepted = isWhole && result.IsValid ? new(result, files) : null;
        return result;
    }

    /// <summary>What is written about each cluster; without any in the file, there is the one that flags and variables speak of.</summary>
    private static List<WrittenValues> Clusters(WrittenValues typed, WrittenValues file, ConfigurationErrors errors)
    {
        List<WrittenValues> clusters = [.. file.Items(ConfigurationFile.Clusters).Select(file.Below)];
        if (clusters.Count > 1)
        {
            var ofOneCluster = SettingTable.OfCluster.Where(setting => !setting.IsForAllClusters && typed.TextsOf(setting).Any()).ToList();
            foreach (var origin in ofOneCluster.Select(setting => typed.TextsOf(setting).First().Origin).Distinct())
            {
                errors.Refuse(origin,
                    $"ambiguous because the configuration file defines {clusters.Count} clusters; set it per cluster in the file");
            }

            ofOneCluster.ForEach(typed.Refuse);
        }

        return clusters.Count == 0 ? [typed] : clusters.ConvertAll(cluster =>
        {
            var merged = typed.Over(cluster.Checked(SettingTable.OfCluster, errors));
            if (!ClusterSettings.NameEndpoints(merged))
            {
                errors.Refuse(cluster.PlaceOf(ClusterSettings.Endpoints.Name), "at least one endpoint is required");
            }

            return merged;
        });
    }

    private static void RefuseSameNames(List<WrittenValues> written, List<ClusterConfiguration> clusters, ConfigurationErrors errors)
    {
        for (var i = 1; i < clusters.Count; i++)
        {
            var first = clusters.FindIndex(cluster => cluster.Name == clusters[i].Name);
            if (first < i)
            {
                var message = $"is already used by {written[first].PlaceOf("").Key}; each cluster needs a unique etcd_cluster label";
                var name = written[i][ClusterSettings.Name];
                errors.Refuse(new ConfigurationError(written[i].PlaceOf(ClusterSettings.Name.Name), name?.Shown,
                    name is null ? $"the default name \"{clusters[i].Name}\" {message}" : $"the name {message}"));
            }
        }
    }
}
