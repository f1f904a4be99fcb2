namespace EtcdProbeExporter.Common.Files;

/// <summary>Writes the output files of a subcommand to a directory chosen by the operator. The running exporter does not use it.</summary>
internal static class OutputDirectory
{
    /// <summary>
    /// Writes the files, creating directories as needed. All content is written to temporary files before any existing file is replaced, so
    /// a full disk or a denied write leaves the existing files unchanged.
    /// </summary>
    /// <param name="directory">The output directory, which is created if it does not exist.</param>
    /// <param name="files">The relative path and the content of each file.</param>
    /// <returns>An error message, or null if all files were written.</returns>
    public static string? Write(string directory, IReadOnlyList<(string Path, string Content)> files)
    {
        var staged = new List<(string Temporary, string Final)>();
        var current = directory;
        try
        {
            foreach (var (path, content) in files)
            {
                current = Path.Combine(directory, path);
                var temporary = current + ".new";
                Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(current))!);
                staged.Add((temporary, current));
                File.WriteAllText(temporary, content); // UTF-8 without a byte order mark
            }

            foreach (var (temporary, final) in staged)
            {
                current = final;
                File.Move(temporary, final, overwrite: true);
            }

            return null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            staged.ForEach(file => DeleteQuietly(file.Temporary));
            return $"cannot write {current}: {e.Message}";
        }
    }

    private static void DeleteQuietly(string path)
    {
        try
        {
            File.Delete(path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // The deletion likely failed for the same reason as the write, which the caller reports.
        }
    }
}
