using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Common;

internal static partial class Shell
{
    /// <summary>Quotes a value for a POSIX shell if needed. Returns null if it contains control characters or line separators.</summary>
    public static string? Quote(string value)
    {
        if (value.Any(UntrustedText.IsControlOrLineSeparator))
        {
            return null;
        }

        return ShellSafeRegex().IsMatch(value) ? value : $"'{value.Replace("'", "'\\''", StringComparison.Ordinal)}'";
    }

    [GeneratedRegex(@"^[A-Za-z0-9_./:,@%+=-]+\z")]
    private static partial Regex ShellSafeRegex();
}
