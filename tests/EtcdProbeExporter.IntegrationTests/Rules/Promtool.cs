using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>Runs the rule tests in rules/tests with promtool.</summary>
internal static class Promtool
{
    public static string Oldest => Tools.GetUnpackedPath(Tools.OldestPromtool);

    public static string Newest => Tools.GetUnpackedPath(Tools.NewestPromtool);

    public static string TestsDirectory => Path.Combine(Repository.Root, "rules", "tests");

    /// <summary>
    /// Returns the names of the test files. Each file is its own test case, because all of them together exceed the test runner's hang
    /// timeout on a busy machine.
    /// </summary>
    public static IReadOnlyList<string> GetTestFiles() =>
        [.. Directory.GetFiles(TestsDirectory, "*.test.yml").Select(file => Path.GetFileName(file)).Order(StringComparer.Ordinal)];

    /// <summary>Returns promtool's output, or throws if a test fails.</summary>
    public static Task<string> TestRulesAsync(string promtool, params IEnumerable<string> files) =>
        // promtool spends much of its time on garbage collection, although its heap is small.
        RunningProcess.RunAsync("env", ["GOGC=400", promtool, "test", "rules", .. files], timeout: TimeSpan.FromMinutes(30));
}
