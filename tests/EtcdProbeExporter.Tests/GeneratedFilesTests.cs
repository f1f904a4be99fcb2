using EtcdProbeExporter.Generator;

namespace EtcdProbeExporter.Tests;

/// <summary>Checks the files that <c>./eng/generate.sh</c> writes. The integration tests check those that need helm.</summary>
public sealed class GeneratedFilesTests
{
    public static TheoryData<string> Paths { get; } = [.. GeneratedFiles.All.Where(file => !file.NeedsHelm).Select(file => file.Path)];

    [Theory]
    [MemberData(nameof(Paths))]
    public void Generated_file_is_current(string path)
    {
        var file = GeneratedFiles.All.Single(candidate => candidate.Path == path);

        File.ReadAllText(file.FullPath).Should().Be(file.Generate(), "./eng/generate.sh must be run to update {0}", path);
    }

    /// <summary>The patterns also match leftovers, such as the copy of a deleted dashboard.</summary>
    [Fact]
    public void Git_attributes_mark_exactly_the_entirely_generated_files() =>
        File.ReadLines(Path.Combine(Repository.Root, ".gitattributes"))
            .Where(line => line.EndsWith(" linguist-generated", StringComparison.Ordinal))
            .SelectMany(line => Directory.GetFiles(Repository.Root, line.Split(' ')[0].TrimStart('/')))
            .Should().BeEquivalentTo(GeneratedFiles.All.Where(file => !file.IsPartial).Select(file => file.FullPath));

    /// <summary>eng/package.sh copies the dashboards into the Kubernetes archive through the links.</summary>
    [Fact]
    public void Kustomization_lists_and_links_every_dashboard()
    {
        var names = Directory.GetFiles(Dashboards.DirectoryPath, "*.json").Select(Path.GetFileName).ToList();
        var links = new DirectoryInfo(Path.Combine(Repository.Root, "deploy/kubernetes/dashboards")).GetFiles("*.json");

        File.ReadAllText(Path.Combine(Repository.Root, "grafana/kustomization.yaml")).Should()
            .ContainAll(names.Select(name => $"files: [dashboards/{name}]"));
        links.Select(link => (link.Name, link.LinkTarget)).Should()
            .BeEquivalentTo(names.Select(name => (name, $"../../../grafana/dashboards/{name}")));
    }
}
