namespace EtcdProbeExporter.Tests.Configuration;

/// <summary>Each fixture violates one rule. Its leading "# expect:" lines list all expected errors, in order.</summary>
public sealed class BadConfigurationTests
{
    private const string ExpectationPrefix = "# expect: ";

    public static TheoryData<string> Files { get; } =
        [.. Directory.GetFiles(GetFixtureDirectory(), "bad-*.yml").Select(path => Path.GetFileName(path)).Order(StringComparer.Ordinal)];

    [Theory]
    [MemberData(nameof(Files))]
    public void Invalid_file_is_rejected_with_exactly_the_expected_errors(string name)
    {
        var yaml = File.ReadAllText(Path.Combine(GetFixtureDirectory(), name));
        var expected = yaml.Split('\n').TakeWhile(line => line.StartsWith(ExpectationPrefix, StringComparison.Ordinal))
            .Select(line => line[ExpectationPrefix.Length..]).ToList();

        var result = TestConfigurationLoader.Load(yaml: yaml, files: new() { ["/empty"] = "\n" });

        expected.Should().NotBeEmpty();
        result.Errors.Select(error => error.ToString()).Should().Equal(expected);
        result.IsValid.Should().BeFalse();
    }

    private static string GetFixtureDirectory() => Path.Combine(Repository.Root, "tests/EtcdProbeExporter.Tests/Configuration/Fixtures");
}
