using System.Text.Json.Nodes;

namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>Checks that the files of the Helm chart agree with each other. The integration tests render the chart.</summary>
public sealed class ChartFilesTests
{
    /// <summary>Helm rejects any value that is missing from the schema, including the chart's own defaults.</summary>
    [Fact]
    public void Values_schema_covers_every_top_level_value()
    {
        var values = Yaml.ParseDocuments(Read("values.yaml")).Single().AsObject();
        var schema = JsonNode.Parse(Read("values.schema.json"))!["properties"]!.AsObject();

        schema.Select(p => p.Key).Should().BeEquivalentTo(values.Select(v => v.Key));
    }

    [Fact]
    public void Values_schema_allows_exactly_the_distributions_in_the_table() =>
        JsonNode.Parse(Read("values.schema.json"))!["properties"]!["etcd"]!["properties"]!["distribution"]!["enum"]!.AsArray()
            .Select(name => $"{name}").Should()
            .BeEquivalentTo(Yaml.ParseDocuments(Read("files/distributions.yaml")).Single().AsObject().Select(row => row.Key).Append(""));

    private static string Read(string file) => File.ReadAllText(Path.Combine(Repository.Root, "deploy/helm/etcd-probe-exporter", file));
}
