using System.Text.Json.Nodes;

namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>Checks the regular build's notices. The package and image tests check those of the native binary and its runtime.</summary>
public sealed class ThirdPartyNoticesTests
{
    [Fact]
    public void Notices_have_a_copyright_and_license_terms_for_exactly_the_shipped_packages()
    {
        var dependencies = JsonNode.Parse(ReadBuildOutput("etcd-probe-exporter.deps.json"))!;
        var shipped = dependencies["libraries"]!.AsObject()
            .Where(library => (string?)library.Value!["type"] == "package")
            .Select(library => library.Key.Replace('/', ' '));

        var sections = ReadBuildOutput("THIRD-PARTY-NOTICES").Split("\nPackage: ")[1..];

        sections.Select(section => section.Split('\n')[0]).Should().NotBeEmpty().And.BeEquivalentTo(shipped);
        sections.Should().AllSatisfy(section => section.Should()
            .MatchRegex(@"\A.+\n\nCopyright \S")
            .And.ContainAny("Permission is hereby granted", "Redistribution and use", "TERMS AND CONDITIONS FOR USE"));
    }

    private static string ReadBuildOutput(string name) => File.ReadAllText(Path.Combine(AppContext.BaseDirectory, name));
}
