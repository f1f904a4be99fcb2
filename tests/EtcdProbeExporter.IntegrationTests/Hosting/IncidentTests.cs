using System.Globalization;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.Incidents.Journal;
using EtcdProbeExporter.Incidents.Timeline;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Hosting;

/// <summary>Tests that incidents survive a restart of the exporter and can be read from the journal file.</summary>
public sealed class IncidentTests : IDisposable
{
    /// <summary>The minimum size limit of the journal, in bytes.</summary>
    private const int MinJournalSize = 1 << 20;

    /// <summary>
    /// The maximum number of reloads per exporter, both before the kill signal is sent and while it is being delivered. The limit is a
    /// count rather than a duration because the entries of two exporters (220 bytes each) must fit into half of the journal even on the
    /// fastest machine. Otherwise rotation drops the oldest entries.
    /// </summary>
    private const int MaxReloads = 150;

    private readonly string _directory = Directory.CreateTempSubdirectory("etcd-probe-history-").FullName;

    private string JournalFile => Path.Combine(_directory, "journal");

    [EtcdFact]
    public async Task Incident_survives_an_exporter_kill_and_appears_in_report_and_check()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var frozen = await etcd.GetFollowerAsync();
        string id;
        await using (var first = await ExporterProcess.StartAsync(etcd, "3s", "--journal.file", JournalFile))
        {
            await frozen.FreezeAsync();
            id = (await IncidentQueries.WaitForCauseAsync(first, frozen, "unresponsive", "is unresponsive")).Id;
            await Condition.EventuallyAsync(
                () => Task.FromResult(RotatingFile.ReadLines(JournalFile).Any(line => line.Contains(id, StringComparison.Ordinal))),
                TimeSpan.FromSeconds(60),
                "the incident is in the journal"); // The journal is written in the background.
            await first.SignalAsync("KILL");
        }

        await using var second = await ExporterProcess.StartAsync(etcd, "3s", "--journal.file", JournalFile);
        var incident = await IncidentQueries.WaitForCauseAsync(second, frozen, "unresponsive", "is unresponsive");
        incident.Id.Should().Be(id);
        await Condition.EventuallyAsync(
            async () => (await IncidentQueries.GetAllAsync(second))[^1].Timeline.Any(
                e => e.Text.StartsWith("no data since ", StringComparison.Ordinal)),
            TimeSpan.FromSeconds(60),
            "the timeline shows that the exporter was not running");

        var url = string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{second.Port}");
        var report = await ExporterProcess.RunAsync(["report", "--url", url]);
        var journal = await ExporterProcess.RunAsync(["report", "--journal", JournalFile, "-o", "markdown"]);
        var check = await ExporterProcess.RunAsync(
            ["check", "--endpoints", etcd.Endpoints, "--probe.timeout", "3s", "--exporter", url]);
        (report.ExitCode, journal.ExitCode, check.ExitCode).Should().Be((0, 0, 1), report.Errors + journal.Errors + check.Errors);
        report.Output.ReplaceLineEndings("").Replace("  ", " ", StringComparison.Ordinal).Should().StartWith("default: ")
            .And.Contain($"{frozen.Name} is unresponsive").And.Contain(" or later");
        journal.Output.Should().StartWith("# etcd incidents\n\n## default, ").And.Contain($"{frozen.Name} is unresponsive");
        check.Output.Should().Contain($"  since {incident.Began.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC, for ");
        var json = await ExporterProcess.RunAsync(
            ["check", "--endpoints", etcd.Endpoints, "--probe.timeout", "3s", "--exporter", url, "-o", "json"]);
        json.Output.Should().Contain($"\"id\": \"{id}\"").And.Contain($"{frozen.Name} is unresponsive");
        (await ExporterProcess.RunAsync(["report", "--url", $"http://127.0.0.1:{Ports.Next()}"])).ExitCode.Should().Be(1);
    }

    [ToolFact]
    public async Task Report_knows_a_cluster_without_probe_writes_and_rejects_an_unknown_one()
    {
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", $"127.0.0.1:{Ports.Next()}", "--write", "none", "--journal.file", JournalFile]);
        await Condition.EventuallyAsync(
            () => Task.FromResult(JournalContent.Parse(RotatingFile.ReadLines(JournalFile)).RecordedSince.Count > 0),
            Condition.Deadline,
            "the journal names the cluster");

        foreach (var source in new[] { $"--url=http://127.0.0.1:{exporter.Port}", $"--journal={JournalFile}" })
        {
            var known = await ExporterProcess.RunAsync(["report", source, "--cluster", "default"]);
            var unknown = await ExporterProcess.RunAsync(["report", source, "--cluster", "typo"]);

            (known.ExitCode, unknown.ExitCode).Should().Be((0, 2), known.Errors);
            known.Output.Should().Contain("The record runs from ");
            unknown.Errors.Should().Contain("its clusters are default");
        }
    }

    /// <summary>Of three shards, shard 0 owns the name "b", and shard 2 owns "a".</summary>
    [ToolFact]
    public async Task Starting_a_shard_leaves_the_incident_of_another_shard_open_in_their_journal()
    {
        await using var file = new ConfigurationFile($$"""
            journal: { file: {{JournalFile}} }
            clusters:
              - { name: a, endpoints: '127.0.0.1:{{Ports.Next()}}', probe: { interval: 1s } }
              - { name: b, endpoints: '127.0.0.1:{{Ports.Next()}}', probe: { interval: 1s } }
            """);
        await using var first = await ExporterProcess.StartAsync(["--config.file", file.Path, "--shard=2", "--total-shards=3"]);
        await WaitForReportAsync("a");

        await using var second = await ExporterProcess.StartAsync(["--config.file", file.Path, "--shard=0", "--total-shards=3"]);

        (await WaitForReportAsync("b")).Should().Contain("\"ended\": null", Exactly.Twice());

        Task<string> WaitForReportAsync(string cluster) => Condition.EventuallyAsync(
            async () => (await ExporterProcess.RunAsync(["report", "--journal", JournalFile, "-o", "json"])).Output,
            report => report.Contains($"\"cluster\": \"{cluster}\"", StringComparison.Ordinal),
            TimeSpan.FromSeconds(60),
            $"the journal has an incident of cluster {cluster}");
    }

    /// <summary>
    /// Kills the exporter during a series of reloads, each of which writes a journal entry. JOURNAL_KILLS sets the number of kills. The
    /// file starts almost full, so it is rotated shortly before or during a kill.
    /// </summary>
    [ToolFact]
    public async Task Journal_stays_readable_when_the_exporter_is_killed_at_any_point()
    {
        var kills = int.Parse(Environment.GetEnvironmentVariable("JOURNAL_KILLS") ?? "6", CultureInfo.InvariantCulture);
        var random = new Random(1);
        var (starts, lines) = (0, 0);
        for (var i = 0; i < kills; i++)
        {
            if (i % 2 == 0)
            {
                (starts, lines) = (0, 0);
                await FillJournalAsync(MinJournalSize / 2 - random.Next(1000, 30_000));
            }

            await using var configuration = new ConfigurationFile(
                $"{{ clusters: [{{ name: c, endpoints: [\"127.0.0.1:{Ports.Next()}\"], probe: {{ interval: 1s }} }}], "
                    + $"journal: {{ file: {JournalFile}, max_size: 1MiB }} }}");
            await using var exporter = await ExporterProcess.StartAsync(
                ["--config.file", configuration.Path, "--web.enable-lifecycle", "--log.level", "error"]);
            var completedReloads = random.Next(1, MaxReloads);
            await ReloadAsync(exporter, completedReloads);
            await Condition.EventuallyAsync(
                () => Task.FromResult(CountReloads(RotatingFile.ReadLines(JournalFile)) == lines + completedReloads),
                TimeSpan.FromSeconds(60),
                "every reload is in the journal");

            var reloading = ReloadAsync(exporter, MaxReloads);
            await exporter.SignalAsync("KILL");
            await exporter.WaitForExitAsync();
            await reloading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);

            List<string> written = [.. RotatingFile.ReadLines(JournalFile)];
            written.Take(written.Count - 1).Where(line => JournalLine.Parse(line) is null).Should().HaveCountLessThanOrEqualTo(starts);
            JournalContent.Parse(written).Events.Where(e => e.Text.StartsWith("the exporter started", StringComparison.Ordinal))
                .Should().HaveCount(++starts);
            CountReloads(written).Should()
                .BeInRange(lines + completedReloads, lines + completedReloads + MaxReloads, "written entries survive the kill");
            lines = CountReloads(written);
        }

        static int CountReloads(IEnumerable<string> lines) =>
            JournalContent.Parse(lines).Events.Count(e => e.Kind == EventKind.Configuration);

        static async Task ReloadAsync(ExporterProcess exporter, int times)
        {
            for (var i = 0; i < times; i++)
            {
                using var response = await exporter.PostAsync("/-/reload");
                response.EnsureSuccessStatusCode();
            }
        }
    }

    /// <summary>The disk is full when the exporter starts, and space is freed later.</summary>
    [ToolFact(Requirements.Root)]
    public async Task Full_disk_buffers_journal_entries_until_space_is_freed()
    {
        await RunningProcess.RunAsync("mount", ["-t", "tmpfs", "-o", "size=16k", "tmpfs", _directory]);
        try
        {
            var fillerFile = Path.Combine(_directory, "other");
            await File.WriteAllBytesAsync(fillerFile, new byte[16 << 10]);
            await using var exporter = await ExporterProcess.StartAsync(
                ["--endpoints", $"127.0.0.1:{Ports.Next()}", "--journal.file", JournalFile, "--web.enable-lifecycle"]);
            await Condition.EventuallyAsync(
                () => Task.FromResult(exporter.Log.Contains("journal write failed", StringComparison.Ordinal)),
                TimeSpan.FromSeconds(60),
                "the write failure is logged");
            await Condition.EventuallyAsync(
                async () =>
                {
                    using var status = await exporter.GetAsync("/api/v1/status");
                    return (await status.Content.ReadAsStringAsync()).Contains("journal writes are failing: ", StringComparison.Ordinal);
                },
                TimeSpan.FromSeconds(60),
                "a finding reports the write failure");
            (await exporter.ScrapeAsync()).Text.Value("etcd_probe_exporter_journal_pending_lines").Should().BePositive();

            File.Delete(fillerFile);
            await Condition.EventuallyAsync(
                async () =>
                {
                    using var response = await exporter.PostAsync("/-/reload"); // Each reload adds an entry until the disk is full again.
                    return exporter.Log.Split("journal write failed").Length > 2;
                },
                TimeSpan.FromSeconds(60),
                "journal writes resume and then fail again");

            await exporter.StopAsync(); // Each retry leaves a partial line in the file until the exporter truncates it.
            exporter.Log.Should().Contain("journal writes resumed");
            RotatingFile.ReadLines(JournalFile).Should().HaveCountGreaterThan(10).And.OnlyContain(line => JournalLine.Parse(line) != null);
            JournalContent.Parse(RotatingFile.ReadLines(JournalFile)).Events.Should().Contain(
                e => e.Text.StartsWith("the exporter started", StringComparison.Ordinal), "buffered entries are written later");
        }
        finally
        {
            await RunningProcess.RunAsync("umount", ["-l", _directory]);
        }
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    /// <summary>Creates a journal of the given size in bytes that contains only heartbeat entries.</summary>
    private async Task FillJournalAsync(int size)
    {
        var line = new JournalLine { At = DateTimeOffset.UnixEpoch }.ToBytes();
        File.Delete(RotatingFile.GetRotatedPath(JournalFile));
        await File.WriteAllBytesAsync(JournalFile, [.. Enumerable.Repeat(line, size / line.Length).SelectMany(bytes => bytes)]);
    }
}
