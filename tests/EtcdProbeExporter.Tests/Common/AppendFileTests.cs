using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Tests.Common;

public sealed class AppendFileTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("append-file").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>A control character makes the line invalid JSON, whereas U+FFFD would silently change the cluster name.</summary>
    [Fact]
    public void A_line_with_a_damaged_letter_is_not_read_with_another_one()
    {
        var path = Path.Combine(_folder, "journal");
        File.WriteAllBytes(path, [.. "{\"a\":\"M"u8, 0xfc, .. "nchen\"}\n{\"a\":\"\u00fc\"}\n"u8]);

        AppendFile.ReadLines(path).Should().Equal("{\"a\":\"M\u0001nchen\"}", "{\"a\":\"\u00fc\"}");
    }
}
