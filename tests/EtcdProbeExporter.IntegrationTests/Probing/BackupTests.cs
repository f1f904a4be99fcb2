using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Probing;

/// <summary>Tests how snapshots saved by etcdctl are reported in the metrics, the findings and the output of check.</summary>
public sealed class BackupTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("backups-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [EtcdFact]
    public async Task Newest_complete_backup_is_reported_and_an_old_one_fails_check()
    {
        await using var etcd = await EtcdCluster.StartAsync(members: 1);
        var monday = await SaveSnapshotAsync(etcd, "etcd-monday.db", hoursAgo: 30);
        var tuesday = await SaveSnapshotAsync(etcd, "etcd-tuesday.db", hoursAgo: 6);
        await File.WriteAllTextAsync(Path.Combine(_directory, "etcd-wednesday.db"), "partial snapshot");
        await using var file = new ConfigurationFile($"""
            clusters:
              - endpoints: [{etcd.Endpoints}]
                backups: {_directory}/etcd-*.db
            """);
        await using (var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]))
        {
            double? GetBackupMetric(Scrape scrape, string name) =>
                scrape.Text.Value("etcd_probe_backup_" + name, ("pattern", $"{_directory}/etcd-*.db"));
            var scrape = await exporter.EventuallyAsync(s => GetBackupMetric(s, "listed") == 1, "the backups are listed");

            GetBackupMetric(scrape, "files").Should().Be(2);
            GetBackupMetric(scrape, "newest_timestamp_seconds").Should()
                .BeApproximately(new DateTimeOffset(tuesday.LastWriteTimeUtc).ToUnixTimeSeconds(), 1);
            GetBackupMetric(scrape, "newest_size_bytes").Should().Be(tuesday.Length);
            GetBackupMetric(scrape, "usual_size_bytes").Should().Be(monday.Length);
            (await exporter.GetFindingsAsync()).Where(IsBackupFinding).Should().BeEmpty();
        }

        tuesday.Delete();
        var (code, output, _) = await ExporterProcess.RunAsync(["check", "--config.file", file.Path]);

        code.Should().Be(1);
        output.ReplaceLineEndings(" ").Should().Contain("the newest backup is 1 d 6 h old");
    }

    private static bool IsBackupFinding(string finding) => finding.Contains("EtcdBackup", StringComparison.Ordinal);

    private async Task<FileInfo> SaveSnapshotAsync(EtcdCluster etcd, string name, int hoursAgo)
    {
        var path = Path.Combine(_directory, name);
        await etcd.EtcdctlAsync(["snapshot", "save", path]);
        File.SetLastWriteTimeUtc(path, DateTime.UtcNow.AddHours(-hoursAgo));
        return new FileInfo(path);
    }
}
