using EtcdProbeExporter.Common.Files;

namespace EtcdProbeExporter.Tests.Common.Files;

public sealed class RotatingFileTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("append-file").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public void Line_cut_off_within_a_character_does_not_affect_the_next_line()
    {
        var path = Path.Combine(_directory, "journal");
        File.WriteAllBytes(path, [.. "{\"a\":\"M"u8, 0xc3, .. "\n{\"a\":\"\u00fc\"}\n"u8]);

        RotatingFile.ReadLines(path).Should().Equal("{\"a\":\"M\ufffd", "{\"a\":\"\u00fc\"}");
    }
}
