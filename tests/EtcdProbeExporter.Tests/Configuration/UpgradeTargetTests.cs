using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Tests.Configuration;

public sealed class UpgradeTargetTests
{
    [Theory]
    [InlineData("3.7", "3.7")]
    [InlineData("v3.6", "3.6")]
    [InlineData("3.7.1", "3.7.1")]
    [InlineData("v3.5.99", "3.5.99")]
    public void Supported_release_is_parsed_with_or_without_a_v_prefix(string text, string release)
    {
        var (parsed, error) = UpgradeTarget.Parser.Parse(new RawSetting(text, new SettingOrigin("--upgrade-to")));

        (parsed, error).Should().Be((Version.Parse(release), null));
    }

    [Theory]
    [InlineData("3.8")]
    [InlineData("3.3.10")]
    [InlineData("4.0")]
    [InlineData("3")]
    [InlineData("3.7.1.2")]
    [InlineData("3.07")]
    [InlineData("+3.7")]
    [InlineData("3. 7")]
    [InlineData("3.7.0-rc.1")]
    [InlineData("latest")]
    [InlineData("v")]
    [InlineData("")]
    public void Unknown_release_is_rejected_with_the_list_of_supported_releases(string text)
    {
        var error = UpgradeTarget.Parser.GetParseError(new RawSetting(text, new SettingOrigin("--upgrade-to")));

        error.Should().Be("expected one of 3.4, 3.5, 3.6, 3.7, or a patch release such as 3.7.4");
    }
}
