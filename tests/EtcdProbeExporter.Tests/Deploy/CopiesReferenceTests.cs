using EtcdProbeExporter.Rules;

namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>
/// Checks the copies of the rules and dashboards under deploy/. The copies exist because kustomize and Helm cannot read files outside their
/// own directories. Set UPDATE_REFERENCE=1 to regenerate them.
/// </summary>
public sealed class CopiesReferenceTests
{
    private static readonly IReadOnlyList<(string Path, string Content)> Shipped =
        [.. ShippedFiles.For(RuleValues.Default).Select(file => (file.Path, file.Content))];

    [Fact]
    public void The_dashboards_of_the_kustomizations_are_those_of_the_binary()
    {
        HaveCopies("deploy/kubernetes/dashboards", "dashboards/", "*.json");

        File.ReadAllText(Path.Combine(Repository.Root, "deploy/kubernetes/dashboards/kustomization.yaml")).Should()
            .ContainAll(Files("dashboards/").Select(file => $"files: [{Path.GetFileName(file.Path)}]"));
    }

    [Fact]
    public void Rules_and_dashboards_of_the_chart_are_those_of_the_binary()
    {
        HaveCopies("deploy/helm/etcd-probe-exporter/files/dashboards", "dashboards/", "*.json");
        HaveCopies("deploy/helm/etcd-probe-exporter/files", "prometheusrule.yaml", "*.yaml");
    }

    private static IEnumerable<(string Path, string Content)> Files(string begin) =>
        Shipped.Where(file => file.Path.StartsWith(begin, StringComparison.Ordinal));

    private static void HaveCopies(string folder, string begin, string pattern)
    {
        folder = Path.Combine(Repository.Root, folder);
        var copies = Files(begin).ToDictionary(file => Path.Combine(folder, Path.GetFileName(file.Path)), file => file.Content);
        if (Environment.GetEnvironmentVariable("UPDATE_REFERENCE") == "1")
        {
            foreach (var (path, content) in copies)
            {
                File.WriteAllText(path, content);
            }
        }

        Directory.GetFiles(folder, pattern).Should().BeEquivalentTo(copies.Keys);
        copies.Should().AllSatisfy(copy =>
            (File.ReadAllText(copy.Key) == copy.Value).Should().BeTrue("{0} is generated (UPDATE_REFERENCE=1 regenerates it)", copy.Key));
    }
}
