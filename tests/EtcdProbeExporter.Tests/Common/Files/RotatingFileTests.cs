using EtcdProbeExporter.Common.Files;

namespace EtcdProbeExporter.Tests.Common.Files;

public sealed class RotatingFileTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("append-file").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    /// <summary>A control character makes the line invalid JSON, whereas U+FFFD would silently change the cluster name.</summary>
    [Fact]
    public void Invalid_UTF8_is_read_as_a_control_character()
    {
        var path = Path.Combine(_directory, "journal");
        File.WriteAllBytes(path, [.. "{\"a\":\"M"u8, 0xfc, .. "nchen\"}\n{\"a\":\"\u00fc\"}\n"u8]);

        RotatingFile.ReadLines(path).Should().Equal("{\"a\":\"M\u0001nchen\"}", "{\"a\":\"\u00fc\"}");
    }
}
