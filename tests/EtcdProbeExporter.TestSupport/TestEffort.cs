namespace EtcdProbeExporter.TestSupport;

/// <summary>Controls how many cases a randomized or repetitive test runs: a sample, or all of them in the release's gate.</summary>
internal static class TestEffort
{
    private const int MaxSampledCases = 1000;

    public static bool IsExhaustive { get; } = Environment.GetEnvironmentVariable("TEST_EXHAUSTIVE") == "true";

    /// <summary>Returns the number of cases to run. The sample is one tenth, up to a limit.</summary>
    public static int GetCaseCount(int allCases) => IsExhaustive ? allCases : Math.Clamp(allCases / 10, 1, MaxSampledCases);

    /// <summary>Returns all variants in an exhaustive run. Otherwise, the rows of a test take turns with them.</summary>
    public static IReadOnlyList<T> SelectVariants<T>(IReadOnlyList<T> variants, int rowIndex) =>
        IsExhaustive ? variants : [variants[rowIndex % variants.Count]];
}
