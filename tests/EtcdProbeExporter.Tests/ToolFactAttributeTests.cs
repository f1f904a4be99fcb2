namespace EtcdProbeExporter.Tests;

public sealed class ToolFactAttributeTests
{
    private const string MissingTool = "no-such-tool-anywhere";

    [Fact]
    public void Missing_tool_skips_the_test_locally() =>
        ToolFactAttribute.FindMissingTools([MissingTool], "/usr/bin:/bin", isCi: false).Should().Equal(MissingTool);

    [Fact]
    public void Missing_tool_does_not_skip_the_test_in_CI() =>
        ToolFactAttribute.FindMissingTools([MissingTool], "/usr/bin:/bin", isCi: true).Should().BeEmpty();

    [Fact]
    public void Tool_is_found_in_any_PATH_directory()
    {
        var directory = Directory.CreateTempSubdirectory();
        try
        {
            File.WriteAllText(Path.Combine(directory.FullName, "tool"), "");

            ToolFactAttribute.FindMissingTools(["tool", MissingTool], $"/nowhere:{directory.FullName}", isCi: false).Should()
                .Equal(MissingTool);
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }
}
