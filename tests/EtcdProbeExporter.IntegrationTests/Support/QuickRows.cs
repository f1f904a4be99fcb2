namespace EtcdProbeExporter.IntegrationTests.Support;

internal static class QuickRows
{
    /// <summary>Returns one row of a theory for each value, and gives some of them the trait Run=quick.</summary>
    public static TheoryData<string> Mark(IEnumerable<string> all, params string[] quick) =>
        [.. all.Select(value => new TheoryDataRow<string>(value) { Traits = quick.Contains(value) ? new() { ["Run"] = ["quick"] } : [] })];
}
