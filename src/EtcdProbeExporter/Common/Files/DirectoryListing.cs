namespace EtcdProbeExporter.Common.Files;

/// <summary>Lists a directory, and never mistakes an unreadable one for a missing one.</summary>
internal static class DirectoryListing
{
    /// <summary>Returns the names of the entries, or null if there is no directory at the path.</summary>
    public static List<string>? GetNames(string path)
    {
        try
        {
            return [.. Directory.EnumerateFileSystemEntries(path).Select(entry => Path.GetFileName(entry))];
        }
        catch (DirectoryNotFoundException)
        {
            return null;
        }
    }

    /// <summary>Returns false also if the directory cannot be read, such as <c>lost+found</c>.</summary>
    public static bool HasFile(string directory, string relativePath) => File.Exists(Path.Join(directory, relativePath));
}
