using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Advice;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Diagnostics.Checks.Data;

public sealed class BackupFindingsTests
{
    [Fact]
    public void Daily_backup_is_reported_when_more_than_two_hours_late()
    {
        GetFindings(CreateBackup(25.9, 100)).Should().BeEmpty();

        var finding = GetFindings(CreateBackup(26.1, 100)).Should().ContainSingle().Subject;

        (finding.Level, finding.Runbook).Should().Be((Severity.Warning, "EtcdBackupOld"));
        finding.Text.Should().Mention("1 d 2 h", "/b/1.db");
    }

    [Fact]
    public void Backup_under_half_the_usual_size_is_reported()
    {
        GetFindings(CreateBackup(1, 50_000_000) with { MedianSize = 100_000_000 }).Should().BeEmpty();

        var finding = GetFindings(CreateBackup(1, 49_000_000) with { MedianSize = 100_000_000 }).Should().ContainSingle().Subject;

        (finding.Level, finding.Runbook).Should().Be((Severity.Warning, "EtcdBackupSmall"));
        finding.Text.Should().Mention("49 MB", "100 MB", "/b/1.db");
    }

    [Fact]
    public void Missing_backup_and_listing_failure_are_reported_differently()
    {
        var missing = GetFindings(new BackupState("/b/*.db", 0)).Single();
        var unknown = GetFindings(new BackupState("/b/*.db", null) { Error = "no such directory" }).Single();

        (missing.Level, missing.Runbook, missing.Cause!.Name).Should().Be((Severity.Warning, "EtcdBackupOld", "backup_old"));
        missing.Text.Should().Mention("no backup", "/b/*.db");
        unknown.Cause!.Name.Should().Be("not_listed");
        unknown.Text.Should().Mention("/b/*.db", "no such directory");
        StepAdvisor.Advise(unknown, TestClusters.Healthy())!.Text.Should().Mention("prod");
        unknown.IsFault.Should().BeFalse("clients are not affected");
    }

    private static IReadOnlyList<Finding> GetFindings(BackupState backup) =>
        Diagnosis.Diagnose(TestClusters.Healthy().With<BackupState[]>([backup])).Findings;

    private static BackupState CreateBackup(double hoursOld, long size) =>
        new("/b/*.db", 1) { Latest = new ListedFile("/b/1.db", TestClusters.Now.AddHours(-hoursOld), size) };
}
