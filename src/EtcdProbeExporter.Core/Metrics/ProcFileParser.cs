using System.Globalization;

namespace EtcdProbeExporter.Metrics;

/// <summary>Parses single values from line-based <c>/proc</c> files. Each method returns null if the line is missing.</summary>
internal static class ProcFileParser
{
    /// <summary>Returns the soft limit from <c>/proc/self/limits</c>, which is the limit at which opening a file fails.</summary>
    public static double? ParseMaxOpenFiles(string limits) => ParseLineValue("Max open files ", limits);

    /// <summary>Returns the boot time from <c>/proc/stat</c>, in seconds since the Unix epoch.</summary>
    public static double? ParseBootTime(string stat) => ParseLineValue("btime ", stat);

    private static double? ParseLineValue(string prefix, string text) =>
        Array.Find(text.Split('\n'), line => line.StartsWith(prefix, StringComparison.Ordinal))?[prefix.Length..].Trim()
            .Split(' ')[0] switch
        {
            "unlimited" => double.PositiveInfinity,
            var token => ulong.TryParse(token, NumberStyles.None, null, out var number) ? number : null,
        };
}
