using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>
/// Runs the rule tests with the oldest supported promtool. A quick run has only the main test file of each rule file. Only an exhaustive
/// run uses the files as shipped. Otherwise, each test loads only the rules that it depends on, which is several times faster.
/// </summary>
public sealed class PromtoolRuleTests
{
    public static TheoryData<string> TestFiles { get; } =
        QuickRows.Mark(Promtool.GetTestFiles(), "etcd-probe.test.yml", "etcd-server.test.yml", "etcd-probe-exporter.test.yml");

    [ToolTheory(Tools.OldestPromtool)]
    [MemberData(nameof(TestFiles))]
    public async Task Rule_tests_pass(string file)
    {
        var (path, directory) = (Path.Combine(Promtool.TestsDirectory, file), Directory.CreateTempSubdirectory("rule-tests-"));
        try
        {
            var files = TestEffort.IsExhaustive ? [path] : RuleTestSplitter.Split(path, directory.FullName);

            await Promtool.AssertPassesAsync(Promtool.Oldest, files);
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }
}
