namespace EtcdProbeExporter.IntegrationTests.Rules;

[Trait("Run", "quick")]
public sealed class PromtoolCacheTests : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("promtool-cache-");

    [Theory]
    [InlineData("promtool", false)]
    [InlineData("a.yml", false)]
    [InlineData("b.yml", false)]
    [InlineData("test.yml", false)]
    [InlineData("unrelated.yml", true)]
    public void Key_depends_on_the_content_of_the_tool_and_of_each_file_that_it_reads(string changedFile, bool isSame) =>
        (CreateEntry("first", changedFile: null) == CreateEntry("second", changedFile)).Should().Be(isSame);

    public void Dispose() => _directory.Delete(recursive: true);

    private string CreateEntry(string name, string? changedFile)
    {
        var directory = _directory.CreateSubdirectory(name).FullName;
        File.WriteAllText(Path.Combine(directory, "test.yml"), $"rule_files: [a.yml, \"{directory}/b.yml\"]\n");
        foreach (var file in (string[])["promtool", "a.yml", "b.yml", "test.yml", "unrelated.yml"])
        {
            File.AppendAllText(Path.Combine(directory, file), file == changedFile ? "# changed" : "# original");
        }

        return new PromtoolCache(Path.Combine(directory, "promtool"), Path.Combine(directory, "test.yml")).FilePath;
    }
}
