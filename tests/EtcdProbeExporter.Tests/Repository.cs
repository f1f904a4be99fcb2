namespace EtcdProbeExporter.Tests;

internal static class Repository
{
    /// <summary>
    /// The directory that contains the solution file. The compiler's source path cannot be used, because deterministic builds map it to
    /// <c>/_/</c>.
    /// </summary>
    public static string Root { get; } = FindRoot();

    private static string FindRoot()
    {
        var folder = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(folder, "EtcdProbeExporter.sln")))
        {
            folder = Path.GetDirectoryName(folder) ?? throw new InvalidOperationException("the tests must run inside the repository");
        }

        return folder;
    }
}
