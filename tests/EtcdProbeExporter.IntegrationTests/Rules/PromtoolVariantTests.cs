using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>
/// Runs one <see cref="RuleTestVariants">variant</see> of each rule test with the newest promtool. Set <c>RULE_TEST_VARIANTS=all</c> to
/// run every variant, which is too slow for CI.
/// </summary>
[Trait("Bound", "cpu")]
public sealed class PromtoolVariantTests
{
    public static TheoryData<string> TestFiles { get; } = [.. Promtool.GetTestFiles()];

    [ToolTheory(Tools.NewestPromtool)]
    [MemberData(nameof(TestFiles))]
    [Trait("Variants", "yes")]
    public async Task Rule_tests_pass_in_other_deployments(string file)
    {
        var allVariants = Environment.GetEnvironmentVariable("RULE_TEST_VARIANTS") == "all";
        var variants = RuleTestVariants.Generate(await File.ReadAllTextAsync(Path.Combine(Promtool.TestsDirectory, file)), allVariants);
        variants.Should().Contain("input_series", "every test file has at least one variant");
        var directory = Directory.CreateTempSubdirectory("rule-test-variants-");
        try
        {
            // The tests refer to the rule files by relative path.
            foreach (var rules in Directory.GetFiles(Path.Combine(Promtool.TestsDirectory, ".."), "*.rules.yml"))
            {
                File.Copy(rules, Path.Combine(directory.FullName, Path.GetFileName(rules)));
            }

            var path = Path.Combine(directory.CreateSubdirectory("tests").FullName, file);
            await File.WriteAllTextAsync(path, variants);

            (await Promtool.TestRulesAsync(Promtool.Newest, path)).Should().Contain("SUCCESS");
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }
}
