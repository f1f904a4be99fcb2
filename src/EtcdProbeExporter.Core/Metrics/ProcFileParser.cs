using System.Globalization;

namespace EtcdProbeExporter.Metrics;

/// <summary>Parses single values from line-based <c>/proc</c> files. Each method returns null if the line is missing.</summary>
internal static class ProcFileParser
{
    /// <summary>Returns the soft limit from <c>/proc/self/limits</c>, which is the limit at which opening a file fails.</summary>
    public static double? ParseMaxOpenFiles(string limits) => ParseLineValue("Max open files ", limits);

    /// <summary>Returns the boot time from <c>/proc/stat</c>, in seconds since the Unix epoch.</summary>
    public static double? ParseBootTime(string stat) => ParseLineValue("btime ", stat);

    private static double? ParseLineValue(string prefix, string text)
    {
        var line = Array.Find(text.Split('\n'), candidate => candidate.StartsWith(prefix, StringComparison.Ordinal));
        if (line is null)
        {
            return null;
        }

        var token = line[prefix.Length..].Trim().Split(' ')[0];
        if (token == "unlimited")
        {
            return double.PositiveInfinity;
        }

        return ulong.TryParse(token, NumberStyles.None, provider: null, out var number) ? number : null;
    }
}
