namespace EtcdProbeExporter.TestSupport;

/// <summary>
/// Controls how many cases randomized and repetitive tests run. They run all cases with <c>TEST_ALL=true</c>, as in a full run, and
/// otherwise a subset that takes seconds.
/// </summary>
internal static class TestEffort
{
    private const int MaxSampledCases = 1000;

    public static bool IsFullRun { get; } = Environment.GetEnvironmentVariable("TEST_ALL") == "true";

    /// <summary>Returns the number of cases to run: all of them in a full run, and otherwise one tenth, up to a limit.</summary>
    public static int GetCaseCount(int fullCount) => IsFullRun ? fullCount : Math.Clamp(fullCount / 10, 1, MaxSampledCases);

    /// <summary>Returns all cases in a full run, and otherwise the sample.</summary>
    public static IEnumerable<string> SelectCases(IEnumerable<string> all, params string[] sample) => IsFullRun ? all : sample;
}
