using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Hosting;

public sealed class JournalPermissionTests : IDisposable
{
    private const string Fixture = "tests/EtcdProbeExporter.Tests/Incidents/Journal/Fixtures/journal-19dac75e.jsonl";

    private readonly string _directory = Directory.CreateTempSubdirectory("etcd-probe-journal-").FullName;

    /// <summary>A run as another user leaves such a file. Without these capabilities, the file's mode also applies to root.</summary>
    [RootFact("setpriv")]
    public async Task Unreadable_rotated_journal_does_not_hide_the_incidents_of_the_current_file()
    {
        await using var etcd = await EtcdCluster.StartAsync(members: 1);
        var journal = Path.Combine(_directory, "journal");
        File.Copy(Path.Combine(Repository.Root, Fixture), journal);
        File.Copy(journal, $"{journal}.1");
        await RunningProcess.RunAsync("chmod", ["0", $"{journal}.1"]);
        var address = $"127.0.0.1:{Ports.Next()}";

        await using var exporter = RunningProcess.Start(
            Tools.Find("setpriv")!,
            [
                "--bounding-set=-dac_override,-dac_read_search", .. ExporterProcess.Command, "--endpoints", etcd.Endpoints,
                "--cluster.name", "lab", "--journal.file", journal, "--web.listen-address", address,
            ]);

        await Condition.EventuallyAsync(
            () => ExporterProcess.RunAsync(["report", "--url", $"http://{address}", "-o", "json"]),
            report => report.Output.Contains("lab-20270105T205243Z", StringComparison.Ordinal),
            TimeSpan.FromSeconds(60),
            "the exporter serves the recorded incident");
        await Condition.EventuallyAsync(
            () => Task.FromResult(exporter.Errors),
            log => log.Contains("rotated journal is unreadable", StringComparison.Ordinal),
            Condition.Deadline,
            "the unreadable file is logged");
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);
}
