using System.Globalization;

namespace EtcdProbeExporter.Benchmarks;

/// <summary>The environment variables that eng/benchmark.sh documents.</summary>
internal static class BenchmarkSettings
{
    public static TimeSpan MeasurementDuration => TimeSpan.FromSeconds(GetInt("BENCHMARK_SECONDS", 20));

    public static int RunCount => GetInt("BENCHMARK_TURNS", 3);

    public static int MembersPerCluster => GetInt("BENCHMARK_MEMBERS", 0);

    public static int UnresponsiveEndpointCount => GetInt("BENCHMARK_SILENT", 0);

    public static string[] ExtraFlags => (GetText("BENCHMARK_FLAGS") ?? "").Split(' ', StringSplitOptions.RemoveEmptyEntries);

    public static string? GoProber => GetText("ETCD_PROBE_PEER");

    private static string? GetText(string variable) => Environment.GetEnvironmentVariable(variable) is { Length: > 0 } text ? text : null;

    private static int GetInt(string variable, int defaultValue) =>
        GetText(variable) is { } text ? int.Parse(text, CultureInfo.InvariantCulture) : defaultValue;
}
