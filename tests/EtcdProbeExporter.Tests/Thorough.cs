namespace EtcdProbeExporter.Tests;

/// <summary>
/// Controls how many cases randomized and repetitive tests run. They run all cases with <c>CI=true</c> or <c>./eng/test.sh --all</c>, and
/// otherwise a subset that takes seconds.
/// </summary>
internal static class Thorough
{
    public static bool IsRun { get; } =
        Environment.GetEnvironmentVariable("CI") == "true" || Environment.GetEnvironmentVariable("TEST_ALL") == "true";

    /// <summary>Returns the number of cases to run: all of them in a full run, and otherwise one tenth.</summary>
    public static int Cases(int all) => IsRun ? all : Math.Max(1, all / 10);
}
