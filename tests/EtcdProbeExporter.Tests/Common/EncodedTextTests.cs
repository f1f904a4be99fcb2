using System.Text;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Tests.Common;

/// <summary>A file in any common encoding must either decode to the same text or fail with an explanation.</summary>
public sealed class EncodedTextTests
{
    private const string Text = "name: München\r\nπ 😀\n";
    private const string Cure = "; save the file as UTF-8 or convert it with iconv -f WINDOWS-1252 -t UTF-8 FILE";

    [Theory]
    [InlineData("utf-8", false)]
    [InlineData("utf-8", true)]
    [InlineData("utf-16", true)]
    [InlineData("utf-16BE", true)]
    [InlineData("utf-32", true)]
    [InlineData("utf-32BE", true)]
    public void A_byte_order_mark_says_how_to_read_a_file(string name, bool marked)
    {
        var encoding = Encoding.GetEncoding(name);

        EncodedText.Decode([.. marked ? encoding.Preamble : [], .. encoding.GetBytes(Text)]).Should().Be(Text);
    }

    [Theory]
    [InlineData("a\nname: M\u00fcnchen\n", "invalid UTF-8 at line 2, byte 8" + Cure)]
    [InlineData("\u00fc", "invalid UTF-8 at line 1, byte 1" + Cure)]
    [InlineData("a\0b\0", "contains NUL characters (binary data, or UTF-16 without a byte order mark); save it as UTF-8")]
    [InlineData(
        "0\u0082\u0001\u00aa",
        "binary data, likely a DER certificate or key; convert it to PEM with openssl x509 (or pkey) -inform der -in FILE")]
    public void No_letter_is_lost_in_silence(string latin1, string objection) =>
        Assert.Throws<IOException>(() => EncodedText.Decode(Encoding.Latin1.GetBytes(latin1))).Message.Should().Be(objection);

    [Fact]
    public void Half_a_letter_is_refused_also_where_the_encoding_is_marked() =>
        Assert.Throws<IOException>(() => EncodedText.Decode([0xff, 0xfe, (byte)'a', 0, (byte)'b'])).Message
            .Should().StartWith("invalid UTF-16 ");

    /// <summary>The CA bundles of old distributions have a Latin-1 name above each block.</summary>
    [Fact]
    public void What_stands_beside_the_blocks_of_a_PEM_file_does_not_matter() =>
        EncodedText.Decode(Encoding.Latin1.GetBytes("F\u0151tan\u00fas\n-----BEGIN CERTIFICATE-----\nMII=\n"))
            .Should().EndWith("-----BEGIN CERTIFICATE-----\nMII=\n");
}
