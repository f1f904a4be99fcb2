using System.Text;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Tests.Fuzzing;

/// <summary>The text of a scrape is written in chunks that can end at any byte.</summary>
public sealed class BucketBoundNormalizingStreamFuzzTests
{
    [Fact]
    public void Bucket_bounds_are_normalized_regardless_of_chunk_boundaries() => Fuzz.Run(2000, random =>
    {
        var lines = Enumerable.Range(0, random.Next(1, 12)).Select(_ => GenerateLine(random)).ToList();
        var chunks = random.SplitRandomly(Encoding.UTF8.GetBytes(string.Concat(lines.Select(line => line.Input + "\n"))));

        using var output = new MemoryStream();
        using var stream = new BucketBoundNormalizingStream(output);
        foreach (var chunk in chunks)
        {
            stream.Write(chunk.Span);
        }

        Encoding.UTF8.GetString(output.ToArray()).Should().Be(string.Concat(lines.Select(line => line.Expected + "\n")));
    });

    private static (string Input, string Expected) GenerateLine(Random random)
    {
        var number = random.Next(30);
        return random.Next(5) switch
        {
            0 => ("", ""),
            1 => ($"h_bucket{{role=\"5\",le=\"{number}\"}} 1", $"h_bucket{{role=\"5\",le=\"{number}.0\"}} 1"),
            2 => ($"h_bucket{{le=\"{number}\"}} 1", $"h_bucket{{le=\"{number}.0\"}} 1"),
            3 => Unchanged($"h_bucket{{le=\"{number}.5\"}} {number}"),
            _ => Unchanged($"c_total{{role=\"{new string('x', random.Next(90))}\"}} {number}"),
        };

        static (string, string) Unchanged(string line) => (line, line);
    }
}
