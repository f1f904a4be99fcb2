namespace EtcdProbeExporter.Common;

/// <summary>Writes files into a folder that an operator named; the exporter itself, while it runs, writes none.</summary>
internal static class OutputFolder
{
    /// <summary>
    /// Makes the folders that are missing and replaces the files that are there, once all of them are written beside: a full disk, or one
    /// file that may not be written, leaves everything as it was.
    /// </summary>
    /// <param name="folder">Made if it is missing.</param>
    /// <param name="files">Paths within it, and contents.</param>
    /// <returns>What could not be written and why; null: all is there.</returns>
    public static string? Write(string folder, IReadOnlyList<(string Path, string Content)> files)
    {
        var written = new List<(string Beside, string Final)>();
        var current = folder;
        try
        {
            foreach (var (path, content) in files)
            {
                current = Path.Combine(folder, path);
                var beside = current + ".new";
                Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(current))!);
                written.Add((beside, current));
                File.WriteAllText(beside, content); // UTF-8 without a byte order mark
            }

            foreach (var (beside, final) in written)
            {
                current = final;
                File.Move(beside, final, overwrite: true);
            }

            return null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            written.ForEach(file => Discard(file.Beside));
            return $"cannot write {current}: {e.Message}";
        }
    }

    private static void Discard(string path)
    {
        try
        {
            File.Delete(path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // Why it cannot be removed is why it could not be written, which is reported.
        }
    }
}
