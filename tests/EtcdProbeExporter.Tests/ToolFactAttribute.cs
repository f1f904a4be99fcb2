namespace EtcdProbeExporter.Tests;

/// <summary>
/// Marks a test that runs an external tool. If the tool is missing, the test is skipped locally. In CI (<c>CI=true</c>) it runs and fails,
/// so that it cannot be skipped unnoticed.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class ToolFactAttribute : FactAttribute
{
    public ToolFactAttribute(params string[] tools)
    {
        var missing = MissingTools(
            tools, Environment.GetEnvironmentVariable("PATH") ?? "", Environment.GetEnvironmentVariable("CI") == "true");
        if (missing.Count > 0)
        {
            Skip = $"not on PATH: {string.Join(", ", missing)}";
        }
    }

    /// <returns>The missing tools, or an empty list in CI.</returns>
    internal static IReadOnlyList<string> MissingTools(IEnumerable<string> tools, string path, bool isCi)
    {
        var folders = path.Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);
        return isCi ? [] : [.. tools.Where(tool => !folders.Any(folder => File.Exists(Path.Combine(folder, tool))))];
    }
}
