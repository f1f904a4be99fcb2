using EtcdProbeExporter.Alerting;

namespace EtcdProbeExporter.Generator;

/// <summary>Lists the generated files of the repository. A file that is generated entirely must also be in <c>.gitattributes</c>.</summary>
public static class GeneratedFiles
{
    internal const string ChartDirectory = "deploy/helm/etcd-probe-exporter";

    public static IReadOnlyList<GeneratedFile> All { get; } =
    [
        .. AlertCatalog.Files.Select(
            file => new GeneratedFile($"rules/{file.Name}", () => RuleGenerator.GenerateFile(file, RuleValues.Default))),
        new("rules/prometheusrule.yaml", () => RuleGenerator.GenerateManifest(RuleValues.Default)),
        new("rules/etcd.tmpl", NotificationTemplate.Generate),
        new("rules/runbooks/ShellFunctions.md", ShellFunctionsPage.Generate),

        new("docs/causes.md", CauseReference.Generate),
        new("docs/metrics.md", MetricReference.Generate),
        new("docs/rules.md", AlertReference.Generate),
        .. ApiSchemas.Names.Select(name => new GeneratedFile($"docs/{name}.schema.json", () => ApiSchemas.Generate(name))),
        GeneratedFile.CreatePartial("docs/configuration.md", SettingsReference.Update),
        GeneratedFile.CreatePartial("docs/kubernetes.md", Distributions.UpdateTable),

        new("deploy/debian/etcd-probe-exporter.1", ManPage.Generate),
        new("deploy/debian/etcd-probe-exporter.bash", BashCompletion.Generate),

        VersionCopies.Create("Dockerfile", @"image\.version="),
        VersionCopies.Create($"{ChartDirectory}/Chart.yaml", "^version: ", "^appVersion: "),
        VersionCopies.Create("deploy/kubernetes/common/kustomization.yaml", "newTag: "),
        VersionCopies.Create("deploy/kubernetes/sidecar/patches/etcd+strategic.yaml", "/etcd-probe-exporter:"),

        // A chart cannot read files outside its directory, so it gets copies. Helm would follow a symbolic link, but Flux drops links from
        // a GitRepository, and would then install the chart without dashboards and without an error.
        .. CopyDashboardsToChart(),
        new($"{ChartDirectory}/files/alertmanager.yml", () => ShippedFiles.ReadResource("rules/alertmanager.yml")),
        new($"{ChartDirectory}/files/receivers.json", () => ChartJson.Format(ChartReceivers.Generate()) + "\n"),
        new($"{ChartDirectory}/files/rules.json", () => ChartJson.Format(ChartRules.Generate()) + "\n"),
        new($"{ChartDirectory}/files/settings.json", () => ChartJson.Format(ChartSettings.Generate()) + "\n"),
        GeneratedFile.CreatePartial($"{ChartDirectory}/values.schema.json", ChartSchema.Update),

        new("deploy/kubernetes/k3s/election-timeout.yaml", Distributions.GenerateElectionTimeoutPatch),
        new("deploy/kubernetes/operator/prometheusrule.yaml", OperatorManifests.GenerateRules),

        // This file is rendered from the chart, so it must follow the chart's files.
        new("deploy/kubernetes/operator/alertmanagerconfig.yaml", OperatorManifests.GenerateInhibitionRules) { NeedsHelm = true },
    ];

    private static IEnumerable<GeneratedFile> CopyDashboardsToChart() => ShippedFiles.Generate(RuleValues.Default)
        .Where(file => file.Path.StartsWith("dashboards/", StringComparison.Ordinal))
        .Select(file => new GeneratedFile($"{ChartDirectory}/files/{file.Path}", () => file.Content));
}
