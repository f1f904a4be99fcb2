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
        var missing = FindMissingTools(
            tools, Environment.GetEnvironmentVariable("PATH") ?? "", Environment.GetEnvironmentVariable("CI") == "true");
        if (missing.Count > 0)
        {
            Skip = $"not on PATH: {string.Join(", ", missing)}";
        }
    }

    /// <returns>The missing tools, or an empty list in CI.</returns>
    internal static IReadOnlyList<string> FindMissingTools(IEnumerable<string> tools, string path, bool isCi)
    {
        var directories = path.Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);
        return isCi ? [] : [.. tools.Where(tool => !directories.Any(directory => File.Exists(Path.Combine(directory, tool))))];
    }
}
