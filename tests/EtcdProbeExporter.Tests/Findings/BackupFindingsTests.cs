using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Tests.Findings;

public sealed class BackupFindingsTests
{
    [Fact]
    public void A_daily_backup_may_be_two_hours_late()
    {
        Of(Newest(25.9, 100)).Should().BeEmpty();
        Of(Newest(26.1, 100)).Should().Equal((Severity.Warning, "EtcdBackupOld", "the newest backup is 1 d 2 h old: /b/1.db"));
    }

    [Fact]
    public void One_of_less_than_half_the_usual_size_is_told()
    {
        Of(Newest(1, 50_000_000) with { UsualSize = 100_000_000 }).Should().BeEmpty();
        Of(Newest(1, 49_000_000) with { UsualSize = 100_000_000 }).Should().Equal(
            (Severity.Warning, "EtcdBackupSmall", "the newest backup is only 49 MB, compared with 100 MB for earlier backups: /b/1.db"));
    }

    [Fact]
    public void None_and_unknown_are_two_things()
    {
        Of(new BackupState("/b/*.db", 0)).Should().Equal(
            (Severity.Warning, "EtcdBackupOld", "no backup found: no complete file matches /b/*.db"));

        var unknown = Diagnosis.Of(
            Reported.Healthy() with { Backups = [new BackupState("/b/*.db", null) { Objection = "no such directory" }] }).Findings.Single();

        unknown.Text.Should().Be("cannot list the backups matching /b/*.db: no such directory");
        unknown.DoNow.Should().StartWith("Find out why the exporter cannot list the backups of cluster prod");
        unknown.IsFault.Should().BeFalse("clients are not affected");
    }

    private static IEnumerable<(Severity Level, string Runbook, string Text)> Of(BackupState backup) =>
        Diagnosis.Of(Reported.Healthy() with { Backups = [backup] }).Findings.Select(f => (f.Level, f.Runbook, f.Text));

    private static BackupState Newest(double hoursOld, long size) =>
        new("/b/*.db", 1) { Newest = new ListedFile("/b/1.db", Reported.Now.AddHours(-hoursOld), size) };
}
