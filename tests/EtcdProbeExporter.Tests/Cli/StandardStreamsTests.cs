using EtcdProbeExporter.Cli;

namespace EtcdProbeExporter.Tests.Cli;

public sealed class StandardStreamsTests
{
    [Fact]
    public async Task Write_failure_throws_for_output_and_is_ignored_for_diagnostics()
    {
        foreach (var stream in new Stream?[] { null, new FullStream() })
        {
            await using var output = new StandardStreamWriter(stream, throwOnFailure: true);
            await using var diagnostics = new StandardStreamWriter(stream, throwOnFailure: false);

            output.Invoking(w => w.Write("x")).Should().Throw<OutputFailedException>();
            diagnostics.WriteLine("x");
        }
    }

    [Fact]
    public async Task Text_is_written_as_UTF8_without_a_BOM_in_one_write_per_call()
    {
        await using var stream = new CountingStream();
        await using var writer = TextWriter.Synchronized(new StandardStreamWriter(stream, throwOnFailure: true));

        await writer.WriteLineAsync("ü");
        await writer.WriteAsync('x');
        await writer.WriteAsync("yz");

        stream.ToArray().Should().Equal("ü\nxyz"u8.ToArray());
        stream.Writes.Should().Be(3);
    }

    [Theory]
    [InlineData(64L, 1, true)]
    [InlineData(1024L, 3, false)]
    [InlineData(1024L, 300, true)]
    [InlineData(null, 300, false)]
    public void Open_file_limit_is_checked_against_the_endpoint_count(long? limit, int endpoints, bool isRejected) =>
        (OpenFileLimit.Validate(limit, endpoints) is not null).Should().Be(isRejected);

    private sealed class FullStream : MemoryStream
    {
        public override void Write(ReadOnlySpan<byte> buffer) => throw new IOException("No space left on device");
    }

    private sealed class CountingStream : MemoryStream
    {
        public int Writes { get; private set; }

        public override void Write(ReadOnlySpan<byte> buffer)
        {
            Writes++;
            base.Write(buffer);
        }
    }
}
