using EtcdProbeExporter.Alerting;

namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>
/// Checks the copies of the dashboards under deploy/. The copies exist because kustomize and Helm cannot read files outside their own
/// directories. Set UPDATE_REFERENCE=1 to regenerate them.
/// </summary>
public sealed class DeployCopiesReferenceTests
{
    private static readonly IReadOnlyList<(string Path, string Content)> Shipped =
        [.. ShippedFiles.Generate(RuleValues.Default).Select(file => (file.Path, file.Content))];

    [Fact]
    public void Kustomize_dashboards_match_the_embedded_dashboards()
    {
        AssertCopiesMatch("deploy/kubernetes/dashboards", "dashboards/", "*.json");

        File.ReadAllText(Path.Combine(Repository.Root, "deploy/kubernetes/dashboards/kustomization.yaml")).Should()
            .ContainAll(GetShippedFiles("dashboards/").Select(file => $"files: [{Path.GetFileName(file.Path)}]"));
    }

    [Fact]
    public void Chart_dashboards_match_the_embedded_dashboards() =>
        AssertCopiesMatch("deploy/helm/etcd-probe-exporter/files/dashboards", "dashboards/", "*.json");

    private static IEnumerable<(string Path, string Content)> GetShippedFiles(string prefix) =>
        Shipped.Where(file => file.Path.StartsWith(prefix, StringComparison.Ordinal));

    private static void AssertCopiesMatch(string directory, string prefix, string pattern)
    {
        directory = Path.Combine(Repository.Root, directory);
        var copies = GetShippedFiles(prefix)
            .ToDictionary(file => Path.Combine(directory, Path.GetFileName(file.Path)), file => file.Content);
        if (Environment.GetEnvironmentVariable("UPDATE_REFERENCE") == "1")
        {
            foreach (var (path, content) in copies)
            {
                File.WriteAllText(path, content);
            }
        }

        Directory.GetFiles(directory, pattern).Should().BeEquivalentTo(copies.Keys);
        copies.Should().AllSatisfy(copy =>
            (File.ReadAllText(copy.Key) == copy.Value).Should().BeTrue("{0} is generated (UPDATE_REFERENCE=1 regenerates it)", copy.Key));
    }
}
