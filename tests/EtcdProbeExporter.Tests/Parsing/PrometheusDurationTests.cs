using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Tests.Parsing;

public sealed class PrometheusDurationTests
{
    [Theory]
    [InlineData("0", 0)]
    [InlineData("0s", 0)]
    [InlineData("500ms", 500)]
    [InlineData("5s", 5_000)]
    [InlineData("1m30s", 90_000)]
    [InlineData("1h", 3_600_000)]
    [InlineData("1d", 86_400_000)]
    [InlineData("1w", 604_800_000)]
    [InlineData("1y", 31_536_000_000)]
    [InlineData("1y2w3d4h5m6s7ms", 33_019_506_007)]
    public void Valid_duration_is_parsed(string text, long milliseconds)
    {
        var (duration, error) = PrometheusDuration.Parse(text);

        error.Should().BeNull();

        duration.TotalMilliseconds.Should().Be(milliseconds);
    }

    [Theory]
    [InlineData("")]
    [InlineData("5")]
    [InlineData("1.5s")]
    [InlineData("-1s")]
    [InlineData("5 s")]
    [InlineData("5S")]
    [InlineData("s")]
    [InlineData("1s1s")]
    [InlineData("1s1m")]
    [InlineData("1ms1s")]
    [InlineData("5us")]
    [InlineData("300y")]
    [InlineData("99999999999999999999s")]
    [InlineData("٥s")]
    public void Invalid_duration_is_rejected_with_a_reason(string text)
    {
        var (_, error) = PrometheusDuration.Parse(text);

        error.Should().NotBeNullOrEmpty();
    }

    [Theory]
    [InlineData("1.5s", "fractions are not supported; use 1s500ms")]
    [InlineData("0.25s", "fractions are not supported; use 250ms")]
    [InlineData("1.1h", "fractions are not supported; use 1h6m")]
    [InlineData("1.5d", "fractions are not supported; use 1d12h")]
    [InlineData("0.5ms", "expected a duration such as 500ms, 5s or 1m30s")]
    [InlineData("999.5y", "expected a duration such as 500ms, 5s or 1m30s")]
    [InlineData("1.5", "expected a duration such as 500ms, 5s or 1m30s")]
    public void Fraction_is_rejected_with_the_equal_duration_if_there_is_one(string text, string error) =>
        PrometheusDuration.Parse(text).Error.Should().Be(error);

    [Theory]
    [InlineData(0, "0s")]
    [InlineData(500, "500ms")]
    [InlineData(90_000, "1m30s")]
    [InlineData(604_800_000, "1w")]
    [InlineData(691_200_000, "8d")]
    [InlineData(3_600_001, "1h1ms")]
    public void Duration_is_formatted_as_in_Prometheus(long milliseconds, string text) =>
        PrometheusDuration.Format(TimeSpan.FromMilliseconds(milliseconds)).Should().Be(text);
}
