namespace EtcdProbeExporter.Baseline;

/// <summary>Computes exact quantiles from individual samples.</summary>
internal static class Quantiles
{
    public static double Compute(IEnumerable<double> values, double quantile)
    {
        var sorted = values.Order().ToList();
        return sorted.Count == 0 ? double.NaN : sorted[(int)Math.Min(sorted.Count - 1, sorted.Count * quantile)];
    }
}
