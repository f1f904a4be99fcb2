using System.Text;
using EtcdProbeExporter.Common.Files;

namespace EtcdProbeExporter.Tests.Common.Files;

/// <summary>A file in any common encoding must either decode to the same text or fail with an explanation.</summary>
public sealed class TextDecoderTests
{
    private const string Text = "name: München\r\nπ 😀\n";
    private const string ConversionHint = "; save the file as UTF-8 or convert it with iconv -f WINDOWS-1252 -t UTF-8 FILE";

    [Theory]
    [InlineData("utf-8", false)]
    [InlineData("utf-8", true)]
    [InlineData("utf-16", true)]
    [InlineData("utf-16BE", true)]
    [InlineData("utf-32", true)]
    [InlineData("utf-32BE", true)]
    public void Byte_order_mark_selects_the_encoding(string name, bool hasByteOrderMark)
    {
        var encoding = Encoding.GetEncoding(name);

        TextDecoder.Decode([.. hasByteOrderMark ? encoding.Preamble : [], .. encoding.GetBytes(Text)]).Should().Be(Text);
    }

    [Theory]
    [InlineData("a\nname: M\u00fcnchen\n", "invalid UTF-8 at line 2, byte 8" + ConversionHint)]
    [InlineData("\u00fc", "invalid UTF-8 at line 1, byte 1" + ConversionHint)]
    [InlineData("a\0b\0", "contains NUL characters (binary data, or UTF-16 without a byte order mark); save it as UTF-8")]
    [InlineData(
        "0\u0082\u0001\u00aa",
        "binary data, likely a DER certificate or key; convert it to PEM with openssl x509 (or pkey) -inform der -in FILE")]
    public void Invalid_text_is_rejected_with_an_explanation(string latin1, string error) =>
        Assert.Throws<IOException>(() => TextDecoder.Decode(Encoding.Latin1.GetBytes(latin1))).Message.Should().Be(error);

    [Fact]
    public void Truncated_character_is_rejected_even_with_a_byte_order_mark() =>
        Assert.Throws<IOException>(() => TextDecoder.Decode([0xff, 0xfe, (byte)'a', 0, (byte)'b'])).Message
            .Should().StartWith("invalid UTF-16 ");

    /// <summary>The CA bundles of old distributions have a Latin-1 name above each block.</summary>
    [Fact]
    public void Latin1_text_outside_PEM_blocks_is_accepted() =>
        TextDecoder.Decode(Encoding.Latin1.GetBytes("F\u0151tan\u00fas\n-----BEGIN CERTIFICATE-----\nMII=\n"))
            .Should().EndWith("-----BEGIN CERTIFICATE-----\nMII=\n");
}
