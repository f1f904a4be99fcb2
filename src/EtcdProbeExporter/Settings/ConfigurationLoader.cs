namespace EtcdProbeExporter.Settings;

/// <summary>
/// Builds the configuration from flags, environment variables and the configuration file, in that order of precedence.
/// <see cref="LoadAgain"/> rereads the file. Flags and environment variables keep the values that they had at startup.
/// </summary>
/// <param name="flags">The values of each flag in command-line order, keyed by the flag's name in <see cref="SettingTable"/>.</param>
/// <param name="variable">Returns the value of an environment variable, or null if it is not set.</param>
/// <param name="readFile">Reads a file, and throws the same exceptions as File.ReadAllText.</param>
internal sealed class ConfigurationLoader(
    IReadOnlyDictionary<string, IReadOnlyList<string>> flags, Func<string, string?> variable, Func<string, string> readFile)
{
    private volatile Tuple<ConfigurationResult, NamedFiles>? _accepted;

    /// <summary>The names of all environment variables. They are used to report unsupported <c>ETCDCTL_</c> variables.</summary>
    public IEnumerable<string> VariableNames { get; init; } = [];

    /// <inheritdoc cref="NamedFiles.SkipsPem"/>
    public bool SkipsPem { get; init; }

    public ConfigurationResult Load() => Load(SettingTable.OfExporter, isWhole: true);

    /// <summary>
    /// Reloads the configuration of a running exporter. The web configuration file is skipped because the web server reloads it separately,
    /// and an error in it must not block changes to the clusters. If no file has changed, the previous result is returned, because parsing
    /// the files of a large fleet delays its probes.
    /// </summary>
    public ConfigurationResult LoadAgain() =>
        _accepted is var (result, files) && files.AreUnchanged() ? result : Load(WithoutWebFile, isWhole: true);

    /// <summary>
    /// Loads only the exporter settings from flags and environment variables, for subcommands that query a running exporter. That exporter
    /// keeps working while its files are invalid or partially renewed, so a container health check must not fail on them.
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

    /// <summary>Gets the merged values of each cluster. If the file has no clusters, flags and environment variables define one.</summary>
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
