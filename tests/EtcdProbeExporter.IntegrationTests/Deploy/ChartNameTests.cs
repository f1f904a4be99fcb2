using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>Checks the names of the chart's resources, and its use as a subchart.</summary>
public sealed class ChartNameTests
{
    private const string LongName = "etcd-monitoring-for-the-production-cluster";

    [HelmFact]
    public void Unusual_release_names_produce_valid_and_distinct_names() =>
        new[] { "1st", "123", "etcd.prod", "etcd-prod", LongName + "-east", LongName + "-west" }.Select(GetServiceName).ToList().Should()
            .OnlyHaveUniqueItems().And.AllSatisfy(name => name.Should().MatchRegex("^[a-z]([-a-z0-9]{0,61}[a-z0-9])?$"));

    [HelmFact]
    public void Names_are_cut_at_40_characters_if_they_still_identify_the_release() =>
        new[] { "prod", "etcd-monitoring-production" }.Select(GetServiceName).Should()
            .Equal("prod-etcd-probe-exporter", "etcd-monitoring-production-etcd-probe-ex");

    [HelmFact]
    public void Chart_works_as_a_subchart_with_aliases_conditions_and_globals()
    {
        var parent = Directory.CreateTempSubdirectory("etcd-probe-parent-");
        try
        {
            Directory.CreateSymbolicLink(Path.Combine(parent.CreateSubdirectory("charts").FullName, "exporter"), Helm.ChartDirectory);
            string[] aliases = ["etcd-probe-east", "etcd-probe-west", "etcd-probe-off"];
            File.WriteAllText(Path.Combine(parent.FullName, "Chart.yaml"), "apiVersion: v2\nname: parent\nversion: 1.0.0\ndependencies:\n"
                + string.Concat(
                    aliases.Select(a => $"- {{ name: etcd-probe-exporter, version: '*', alias: {a}, condition: {a}.enabled }}\n")));

            var (code, output, errors) = Helm.Run(
                "template", "observability-stack-production", parent.FullName, "--set=global.imageRegistry=registry.example.com",
                "--set=etcd-probe-east.enabled=true,etcd-probe-east.etcd.endpoints=a:1,etcd-probe-west.etcd.endpoints=b:1",
                "--set=etcd-probe-off.enabled=false");

            code.Should().Be(0, errors);
            var deployments = Yaml.ParseDocuments(output).Where(o => $"{o["kind"]}" == "Deployment").ToList();
            deployments.Select(o => $"{o["metadata"]!["name"]}").Should().HaveCount(2).And.OnlyHaveUniqueItems();
            $"{deployments[0]["spec"]!["template"]!.ExporterContainer()["image"]}".Should().StartWith("registry.example.com/");
        }
        finally
        {
            parent.Delete(recursive: true);
        }
    }

    private static string GetServiceName(string release)
    {
        var (code, output, errors) = Helm.Run(
            "template", release, Helm.ChartDirectory,
            "--set=etcd.distribution=kubeadm,prometheusRule.enabled=false,dashboards.enabled=false");
        code.Should().Be(0, errors);
        var objects = Yaml.ParseDocuments(output);
        objects.SelectMany(ManifestSchema.Validate).Should().BeEmpty("a label must be a string even if it looks like a number");
        return $"{objects.Get("Service")["metadata"]!["name"]}";
    }
}
