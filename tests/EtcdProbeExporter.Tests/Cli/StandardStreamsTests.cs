using EtcdProbeExporter.Cli;

namespace EtcdProbeExporter.Tests.Cli;

public sealed class StandardStreamsTests
{
    [Theory]
    [InlineData("pos:\t0\nflags:\t0100001\nmnt_id:\t30\n", true)] // > file
    [InlineData("pos:\t0\nflags:\t02\nmnt_id:\t30\n", true)] // a terminal
    [InlineData("pos:\t0\nflags:\t0102001\n", true)] // >> file
    [InlineData("pos:\t0\nflags:\t0100000\n", false)] // < file
    [InlineData("pos:\t0\nflags:\t02000001\n", false)] // Opened after exec, so not inherited.
    [InlineData("pos:\t0\nflags:\t02000002\n", false)]
    [InlineData("", true)]
    [InlineData("flags:\tx", true)]
    public void Descriptor_is_usable_only_if_inherited_and_writable(string info, bool expected) =>
        InheritedDescriptor.IsWritable(info).Should().Be(expected);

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
