using System.Buffers;
using System.Globalization;
using System.IO.Pipelines;
using System.Text;

namespace EtcdProbeExporter.Tests.Fuzzing;

/// <summary>
/// Runs a test with many random inputs from a fixed seed, so that every run uses the same cases. Only the first tenth of the cases run
/// unless <see cref="Thorough"/> is enabled. A failure reports the seed and the case number. Set FUZZ_SEED to use another seed.
/// </summary>
internal static class Fuzz
{
    private static readonly int Seed = int.TryParse(
        Environment.GetEnvironmentVariable("FUZZ_SEED"), CultureInfo.InvariantCulture, out var seed)
        ? seed
        : 20261121;

    public static void Run(int cases, Action<Random> once)
    {
        for (var number = 0; number < Thorough.Cases(cases); number++)
        {
            try
            {
                once(new Random(HashCode(Seed, number)));
            }
            catch (Exception e)
            {
                throw new InvalidOperationException($"FUZZ_SEED={Seed}, case {number}: {e.Message}", e);
            }
        }
    }

    /// <summary>Splits the bytes into segments of random length.</summary>
    public static ReadOnlySequence<byte> Cut(this Random random, byte[] text)
    {
        var pipe = new Pipe(new PipeOptions(pauseWriterThreshold: 0, minimumSegmentSize: 1));
        for (var at = 0; at < text.Length;)
        {
            var length = Math.Min(random.Next(1, 50), text.Length - at);
            text.AsSpan(at, length).CopyTo(pipe.Writer.GetSpan(length));
            pipe.Writer.Advance(length);
            at += length;
        }

        pipe.Writer.Complete();
        pipe.Reader.TryRead(out var read).Should().BeTrue();
        return read.Buffer;
    }

    /// <summary>Generates text from all Unicode planes, biased toward the given special characters.</summary>
    public static string Text(this Random random, int longest, string special)
    {
        var text = new StringBuilder();
        for (var left = random.Next(longest + 1); left > 0; left--)
        {
            _ = random.Next(10) switch
            {
                < 4 => text.Append((char)random.Next(0x20, 0x7f)),
                < 8 => text.Append(special[random.Next(special.Length)]),
                8 => text.Append((char)random.Next(0x250)),
                _ => text.Append(new Rune(random.Next(2) == 0 ? random.Next(0xd800) : random.Next(0xe000, 0x110000))),
            };
        }

        return text.ToString();
    }

    /// <summary>Applies a few random edits: deleting, duplicating or replacing a range, or inserting a fragment or random text.</summary>
    public static string Mutated(this Random random, string text, string[] pieces)
    {
        for (var times = random.Next(1, 5); times > 0; times--)
        {
            var (at, length) = (random.Next(text.Length + 1), random.Next(12));
            var end = Math.Min(text.Length, at + length);
            text = random.Next(5) switch
            {
                0 => text[..at] + text[end..],
                1 => text[..at] + text[at..end] + text[at..],
                2 => text[..at] + pieces[random.Next(pieces.Length)] + text[at..],
                3 => text[..at] + pieces[random.Next(pieces.Length)] + text[end..],
                _ => text[..at] + random.Text(4, "\t\n\r \"'\\:{}[],&*#?|-<>=!%@`\0") + text[at..],
            };
        }

        return text;
    }

    // System.HashCode is not used because it is randomized per process.
    private static int HashCode(int seed, int number) => unchecked((seed * 397) ^ (number * (int)2654435761));
}
