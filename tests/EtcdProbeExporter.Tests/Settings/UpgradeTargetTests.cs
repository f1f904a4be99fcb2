using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Tests.Settings;

public sealed class UpgradeTargetTests
{
    [Theory]
    [InlineData("3.7", "3.7")]
    [InlineData("v3.6", "3.6")]
    [InlineData("3.7.1", "3.7.1")]
    [InlineData("v3.5.99", "3.5.99")]
    public void Releases_are_read_as_people_write_them(string text, string release)
    {
        var (read, error) = UpgradeTarget.Form.Parse(new Written(text, new Origin("--upgrade-to")));

        (read, error).Should().Be((Version.Parse(release), null));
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
    public void What_is_no_known_release_is_refused_with_those_that_are(string text)
    {
        var error = UpgradeTarget.Form.Objection(new Written(text, new Origin("--upgrade-to")));

        error.Should().Be("expected one of 3.4, 3.5, 3.6, 3.7, or a patch release such as 3.7.4");
    }
}
