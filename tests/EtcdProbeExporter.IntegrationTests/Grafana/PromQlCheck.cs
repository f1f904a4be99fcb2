using System.Text.Json;
using EtcdProbeExporter.IntegrationTests.Rules;

namespace EtcdProbeExporter.IntegrationTests.Grafana;

/// <summary>An expression and its expected result, which promtool checks as a <c>promql_expr_test</c>.</summary>
/// <param name="Panel">Names the check in promtool's report.</param>
/// <param name="Time">The evaluation time.</param>
/// <param name="Samples">The labels and the value of each series in the result.</param>
internal sealed record PromQlCheck(string Panel, string Expression, string Time, params (string Labels, double Value)[] Samples)
{
    /// <param name="interval">The time between two values of a series.</param>
    /// <param name="series">The input series, with values in promtool's notation.</param>
    public static async Task RunAsync(string interval, IEnumerable<(string Series, string Values)> series, IEnumerable<PromQlCheck> checks)
    {
        var test = new
        {
            interval,
            input_series = series.Select(input => new { series = input.Series, values = input.Values }),
            promql_expr_test = checks.Select(check => new
            {
                expr = $"# {check.Panel}\n{check.Expression}",
                eval_time = check.Time,
                exp_samples = check.Samples.Select(sample => new { labels = sample.Labels, value = sample.Value }),
            }).ToList(),
        };
        test.promql_expr_test.Should().NotBeEmpty();
        var file = Path.GetTempFileName();
        try
        {
            // promtool loads samples only up to the last multiple of the evaluation interval, which is 1m by default.
            await File.WriteAllTextAsync(file, JsonSerializer.Serialize(new { evaluation_interval = interval, tests = new[] { test } }));
            await Promtool.AssertPassesAsync(Promtool.Oldest, file);
        }
        finally
        {
            File.Delete(file);
        }
    }
}
