using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>
/// Runs one <see cref="RuleTestVariants">variant</see> of each rule test with the newest promtool. Each loads only the rules that it
/// depends on. An exhaustive run has every variant and the whole rule files, which is too slow for CI.
/// </summary>
public sealed class PromtoolVariantTests
{
    public static TheoryData<string> TestFiles { get; } = [.. Promtool.GetTestFiles()];

    [ToolTheory(Tools.NewestPromtool)]
    [MemberData(nameof(TestFiles))]
    public async Task Rule_tests_pass_in_other_deployments(string file)
    {
        var tests = await File.ReadAllTextAsync(Path.Combine(Promtool.TestsDirectory, file));
        var variants = RuleTestVariants.Generate(tests, allVariants: TestEffort.IsExhaustive);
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
            var files = TestEffort.IsExhaustive ? [path] : RuleTestSplitter.Split(path, directory.FullName);

            await Promtool.AssertPassesAsync(Promtool.Newest, files);
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }
}
