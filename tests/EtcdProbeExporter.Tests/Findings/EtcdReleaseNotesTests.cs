using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Tests.Findings;

public sealed class EtcdReleaseNotesTests
{
    [Fact]
    public void Every_row_is_about_patch_releases_of_one_known_minor_version_and_names_its_source()
    {
        foreach (var note in EtcdReleaseNotes.All)
        {
            UpgradeTarget.Known.Should().Contain(UpgradeTarget.Minor(note.From));
            note.From.Build.Should().BeGreaterThanOrEqualTo(0);
            UpgradeTarget.Minor(note.To ?? note.From).Should().Be(UpgradeTarget.Minor(note.From));
            (note.To ?? note.From).Should().BeGreaterThanOrEqualTo(note.From);
            note.Source.Should().MatchRegex("^https://(github\\.com/etcd-io/|etcd\\.io/)");
            note.What.Should().NotEndWith(".");
        }
    }

    /// <summary>An operator who follows the advice must not be advised to upgrade again.</summary>
    [Fact]
    public void A_release_that_is_recommended_has_none_of_these_troubles()
    {
        foreach (var release in UpgradeTarget.Known.Select(EtcdReleaseNotes.Recommended))
        {
            EtcdReleaseNotes.Of(release, ReleaseMatter.LosesData, ReleaseMatter.BlocksNext, ReleaseMatter.FailsToStart)
                .Where(note => note.FixedIn is not null).Should().BeEmpty();
        }
    }

    [Theory]
    [InlineData("3.4.23", "3.4.32")]
    [InlineData("3.4.32", null)]
    [InlineData("3.5.2", "3.5.14")]
    [InlineData("3.5.13", "3.5.14")]
    [InlineData("3.5.14", null)]
    [InlineData("3.5.36", null)]
    [InlineData("3.6.0", null)]
    [InlineData("3.7.3", null)]
    public void Data_are_at_risk_in_these_releases_alone(string release, string? mended) =>
        EtcdReleaseNotes.Of(Version.Parse(release), ReleaseMatter.LosesData).Max(note => note.FixedIn)?.ToString().Should().Be(mended);

    [Theory]
    [InlineData("3.5.16", "3.5.16")]
    [InlineData("3.6.0-rc.1", "3.6.0")]
    [InlineData("3.4.23+git", "3.4.23")]
    [InlineData("3.6", null)]
    [InlineData("", null)]
    [InlineData("not an etcd", null)]
    public void Members_name_their_release_with_more_or_less_around_it(string told, string? release) =>
        EtcdReleaseNotes.Parse(told)?.ToString().Should().Be(release);
}
