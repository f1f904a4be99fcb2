using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics.Checks.Releases;
using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Tests.Diagnostics.Checks.Releases;

public sealed class EtcdReleaseNotesTests
{
    [Fact]
    public void Each_note_covers_patch_releases_of_one_known_minor_version_and_cites_a_source()
    {
        foreach (var note in EtcdReleaseNotes.All)
        {
            UpgradeTarget.SupportedVersions.Should().Contain(UpgradeTarget.ToMinorVersion(note.From));
            note.From.Build.Should().BeGreaterThanOrEqualTo(0);
            UpgradeTarget.ToMinorVersion(note.To ?? note.From).Should().Be(UpgradeTarget.ToMinorVersion(note.From));
            (note.To ?? note.From).Should().BeGreaterThanOrEqualTo(note.From);
            note.Source.Should().MatchRegex("^https://(github\\.com/etcd-io/|etcd\\.io/)");
            note.Description.Should().NotEndWith(".");
        }
    }

    /// <summary>An operator who follows the advice must not be advised to upgrade again.</summary>
    [Fact]
    public void Recommended_releases_have_no_known_issue_that_a_later_patch_fixes()
    {
        foreach (var release in UpgradeTarget.SupportedVersions.Select(EtcdReleaseNotes.GetRecommendedRelease))
        {
            EtcdReleaseNotes.Find(release, ReleaseNoteKind.DataLoss, ReleaseNoteKind.BlocksNextUpgrade, ReleaseNoteKind.StartupFailure)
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
    public void Data_loss_notes_apply_only_to_the_affected_releases(string release, string? fixedIn) =>
        (EtcdReleaseNotes.Find(Version.Parse(release), ReleaseNoteKind.DataLoss).Max(note => note.FixedIn)?.ToString()).Should()
            .Be(fixedIn);

    [Theory]
    [InlineData("3.5.16", "3.5.16")]
    [InlineData("3.6.0-rc.1", "3.6.0")]
    [InlineData("3.4.23+git", "3.4.23")]
    [InlineData("3.6", null)]
    [InlineData("", null)]
    [InlineData("not an etcd", null)]
    public void Version_parsing_ignores_suffixes_and_rejects_invalid_versions(string version, string? release) =>
        (EtcdVersion.Parse(version)?.ToString()).Should().Be(release);
}
