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

    [Fact]
    public void Kustomization_lists_every_copied_dashboard() =>
        File.ReadAllText(Path.Combine(Repository.Root, "deploy/kubernetes/dashboards/kustomization.yaml")).Should().ContainAll(
            GeneratedFiles.All.Where(file => file.Path.StartsWith("deploy/kubernetes/dashboards/", StringComparison.Ordinal))
                .Select(file => $"files: [{Path.GetFileName(file.Path)}]"));
}
