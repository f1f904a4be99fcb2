using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>Runs the rule tests in rules/tests with promtool.</summary>
internal static class Promtool
{
    private const string Success = "SUCCESS";

    public static string Oldest => Tools.GetUnpackedPath(Tools.OldestPromtool);

    public static string Newest => Tools.GetUnpackedPath(Tools.NewestPromtool);

    public static string TestsDirectory => Path.Combine(Repository.Root, "rules", "tests");

    /// <summary>
    /// Returns the names of the test files. Each file is its own test case, because all of them together exceed the test runner's hang
    /// timeout on a busy machine.
    /// </summary>
    public static IReadOnlyList<string> GetTestFiles() =>
        [.. Directory.GetFiles(TestsDirectory, "*.test.yml").Select(file => Path.GetFileName(file)).Order(StringComparer.Ordinal)];

    /// <summary>Runs the test files that have not passed before with the same content, and throws if a test fails.</summary>
    public static async Task AssertPassesAsync(string promtool, params IEnumerable<string> files)
    {
        var uncached = files.Select(file => (File: file, Cache: new PromtoolCache(promtool, file))).ToList();
        uncached.Should().NotBeEmpty();
        uncached.RemoveAll(test => test.Cache.Read() == Success);
        if (uncached.Count == 0)
        {
            return;
        }

        var (exitCode, output) = await RunAsync(promtool, uncached.Select(test => test.File));
        exitCode.Should().Be(0, "{0}", output);
        output.Should().Contain(Success);
        uncached.ForEach(test => test.Cache.Write(Success));
    }

    public static async Task<(int ExitCode, string Output)> RunAsync(string promtool, params IEnumerable<string> files)
    {
        // promtool spends much of its time on garbage collection, although its heap is small.
        await using var process = RunningProcess.Start("env", ["GOGC=400", promtool, "test", "rules", .. files]);
        await process.WaitForExitAsync(TimeSpan.FromMinutes(30));
        return (process.ExitCode, process.Output + process.Errors);
    }
}
