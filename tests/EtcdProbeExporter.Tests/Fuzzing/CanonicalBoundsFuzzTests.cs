using System.Text;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Tests.Fuzzing;

/// <summary>The text of a scrape is written in chunks that can end at any byte.</summary>
public sealed class CanonicalBoundsFuzzTests
{
    [Fact]
    public void Bounds_are_written_in_one_way_wherever_the_text_was_cut() => Fuzz.Run(2000, random =>
    {
        var lines = Enumerable.Range(0, random.Next(1, 12)).Select(_ => Line(random)).ToList();
        var pieces = random.Cut(Encoding.UTF8.GetBytes(string.Concat(lines.Select(line => line.Library + "\n"))));

        using var output = new MemoryStream();
        using var text = new CanonicalBounds(output);
        foreach (var piece in pieces)
        {
            text.Write(piece.Span);
        }

        Encoding.UTF8.GetString(output.ToArray()).Should().Be(string.Concat(lines.Select(line => line.Expected + "\n")));
    });

    private static (string Library, string Expected) Line(Random random)
    {
        var number = random.Next(30);
        return random.Next(5) switch
        {
            0 => ("", ""),
            1 => ($"h_bucket{{role=\"5\",le=\"{number}\"}} 1", $"h_bucket{{role=\"5\",le=\"{number}.0\"}} 1"),
            2 => ($"h_bucket{{le=\"{number}\"}} 1", $"h_bucket{{le=\"{number}.0\"}} 1"),
            3 => Same($"h_bucket{{le=\"{number}.5\"}} {number}"),
            _ => Same($"c_total{{role=\"{new string('x', random.Next(90))}\"}} {number}"),
        };

        static (string, string) Same(string line) => (line, line);
    }
}
