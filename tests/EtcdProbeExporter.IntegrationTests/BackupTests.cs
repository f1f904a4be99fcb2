using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>Tests how snapshots saved by etcdctl are reported in the metrics, the findings and the output of check.</summary>
public sealed class BackupTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("backups-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [EtcdFact]
    public async Task The_newest_whole_backup_counts_and_an_old_one_is_told()
    {
        await using var etcd = await EtcdCluster.StartAsync(members: 1);
        var monday = await SaveAsync(etcd, "etcd-monday.db", hoursAgo: 30);
        var tuesday = await SaveAsync(etcd, "etcd-tuesday.db", hoursAgo: 6);
        await File.WriteAllTextAsync(Path.Combine(_folder, "etcd-wednesday.db"), "partial snapshot");
        await using var file = new ConfigurationFile($"""
            clusters:
              - endpoints: [{etcd.Endpoints}]
                backups: {_folder}/etcd-*.db
            """);
        await using (var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]))
        {
            double? Backup(Scrape scrape, string name) =>
                scrape.Text.Value("etcd_probe_backup_" + name, ("pattern", $"{_folder}/etcd-*.db"));
            var scrape = await exporter.EventuallyAsync(s => Backup(s, "listed") == 1, "the backups are listed");

            Backup(scrape, "files").Should().Be(2);
            Backup(scrape, "newest_timestamp_seconds").Should()
                .BeApproximately(new DateTimeOffset(tuesday.LastWriteTimeUtc).ToUnixTimeSeconds(), 1);
            Backup(scrape, "newest_size_bytes").Should().Be(tuesday.Length);
            Backup(scrape, "usual_size_bytes").Should().Be(monday.Length);
            (await exporter.FindingsAsync()).Where(IsAboutBackups).Should().BeEmpty();
        }

        tuesday.Delete();
        var (code, output, _) = await ExporterProcess.RunAsync(["check", "--config.file", file.Path]);

        code.Should().Be(1);
        output.ReplaceLineEndings(" ").Should().Contain("the newest backup is 1 d 6 h old");
    }

    private static bool IsAboutBackups(string finding) => finding.Contains("EtcdBackup", StringComparison.Ordinal);

    private async Task<FileInfo> SaveAsync(EtcdCluster etcd, string name, int hoursAgo)
    {
        var path = Path.Combine(_folder, name);
        await etcd.EtcdctlAsync(["snapshot", "save", path]);
        File.SetLastWriteTimeUtc(path, DateTime.UtcNow.AddHours(-hoursAgo));
        return new FileInfo(path);
    }
}
