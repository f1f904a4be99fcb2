namespace EtcdProbeExporter.Tests;

/// <summary>Checks files in the repository that are generated from the exporter's code.</summary>
internal static class ReferenceFile
{
    /// <summary>Asserts that the file has the given content. With UPDATE_REFERENCE=1, the file is regenerated first.</summary>
    public static void ShouldBe(string path, string content)
    {
        var file = Path.Combine(Repository.Root, path);
        if (Environment.GetEnvironmentVariable("UPDATE_REFERENCE") == "1")
        {
            File.WriteAllText(file, content);
        }

        File.ReadAllText(file).Should().Be(content, "the file is generated (UPDATE_REFERENCE=1 regenerates it)");
    }
}
