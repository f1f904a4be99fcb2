using System.Globalization;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>Tests that incidents survive a restart of the exporter and can be read from the journal file.</summary>
public sealed class HistoryTests : IDisposable
{
    /// <summary>The minimum size limit of the journal, in bytes.</summary>
    private const int Smallest = 1 << 20;

    /// <summary>
    /// The maximum number of reloads per exporter, both before the kill signal is sent and while it is being delivered. The limit is a
    /// count rather than a duration because the entries of two exporters (220 bytes each) must fit into half of the journal even on the
    /// fastest machine. Otherwise rotation drops the oldest entries.
    /// </summary>
    private const int MostReloads = 150;

    private readonly string _folder = Directory.CreateTempSubdirectory("etcd-probe-history-").FullName;

    private string JournalFile => Path.Combine(_folder, "journal");

    [EtcdFact]
    [Trait("Run", "quick")]
    public async Task An_incident_goes_on_over_a_kill_of_the_exporter_and_is_reported_by_all_who_are_asked()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var frozen = await etcd.FollowerAsync();
        string id;
        await using (var first = await ExporterProcess.StartAsync(etcd, "1s", "--journal.file", JournalFile))
        {
            await frozen.FreezeAsync();
            id = (await Story.EventuallyAsync(first, frozen, "unresponsive", "is unresponsive")).Id;
            await Condition.EventuallyAsync(
                () => Task.FromResult(AppendFile.ReadLines(JournalFile).Any(line => line.Contains(id, StringComparison.Ordinal))),
                TimeSpan.FromSeconds(10),
                "the incident is in the journal"); // The journal is written in the background.
            await first.SignalAsync("KILL");
        }

        await using var second = await ExporterProcess.StartAsync(etcd, "1s", "--journal.file", JournalFile);
        var incident = await Story.EventuallyAsync(second, frozen, "unresponsive", "is unresponsive");
        incident.Id.Should().Be(id);
        await Condition.EventuallyAsync(
            async () => (await Story.AllAsync(second))[^1].Timeline.Any(
                e => e.Text.StartsWith("no data since ", StringComparison.Ordinal)),
            TimeSpan.FromSeconds(10),
            "the timeline shows that the exporter was not running");

        var url = string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{second.Port}");
        var report = await ExporterProcess.RunAsync(["report", "--url", url]);
        var journal = await ExporterProcess.RunAsync(["report", "--journal", JournalFile, "-o", "markdown"]);
        var check = await ExporterProcess.RunAsync(
            ["check", "--endpoints", etcd.Endpoints, "--probe.timeout", "1s", "--exporter", url]);
        (report.ExitCode, journal.ExitCode, check.ExitCode).Should().Be((0, 0, 1), report.Errors + journal.Errors + check.Errors);
        report.Output.ReplaceLineEndings("").Replace("  ", " ", StringComparison.Ordinal).Should().StartWith("default: ")
            .And.Contain($"{frozen.Name} is unresponsive").And.Contain($"{url}/runbooks/EtcdEndpointDown");
        journal.Output.Should().StartWith("# etcd incidents\n\n## default, ").And.Contain($"{frozen.Name} is unresponsive");
        check.Output.Should().Contain($"  since {incident.Began.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC, for ");
        var json = await ExporterProcess.RunAsync(
            ["check", "--endpoints", etcd.Endpoints, "--probe.timeout", "1s", "--exporter", url, "-o", "json"]);
        json.Output.Should().Contain($"\"id\": \"{id}\"").And.Contain($"{frozen.Name} is unresponsive");
        (await ExporterProcess.RunAsync(["report", "--url", $"http://127.0.0.1:{Ports.Next()}"])).ExitCode.Should().Be(1);
    }

    /// <summary>
    /// Kills the exporter during a series of reloads, each of which writes a journal entry. JOURNAL_KILLS sets the number of kills. The
    /// file starts almost full, so it is rotated shortly before or during a kill.
    /// </summary>
    [Fact]
    [Trait("NeedsEtcd", "no")]
    public async Task The_journal_is_whole_wherever_the_exporter_is_killed()
    {
        var kills = int.Parse(Environment.GetEnvironmentVariable("JOURNAL_KILLS") ?? "6", CultureInfo.InvariantCulture);
        var random = new Random(1);
        var (starts, lines) = (0, 0);
        for (var i = 0; i < kills; i++)
        {
            if (i % 2 == 0)
            {
                (starts, lines) = (0, 0);
                await FillAsync(Smallest / 2 - random.Next(1000, 30_000));
            }

            await using var configuration = new ConfigurationFile(
                $"{{ clusters: [{{ name: c, endpoints: [\"127.0.0.1:{Ports.Next()}\"], probe: {{ interval: 1s }} }}], "
                    + $"journal: {{ file: {JournalFile}, max_size: 1MiB }} }}");
            await using var exporter = await ExporterProcess.StartAsync(
                ["--config.file", configuration.Path, "--web.enable-lifecycle", "--log.level", "error"]);
            var settled = random.Next(1, MostReloads);
            await ReloadAsync(exporter, settled);
            await Condition.EventuallyAsync(
                () => Task.FromResult(Reloads(AppendFile.ReadLines(JournalFile)) == lines + settled),
                TimeSpan.FromSeconds(20),
                "every reload is in the journal");

            var reloading = ReloadAsync(exporter, MostReloads);
            await exporter.SignalAsync("KILL");
            await exporter.EndAsync();
            await reloading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);

            List<string> written = [.. AppendFile.ReadLines(JournalFile)];
            written.Take(written.Count - 1).Where(line => JournalLine.Parse(line) is null).Should().HaveCountLessThanOrEqualTo(starts);
            JournalContent.Of(written).Events.Where(e => e.Text.StartsWith("the exporter started", StringComparison.Ordinal))
                .Should().HaveCount(++starts);
            Reloads(written).Should().BeInRange(lines + settled, lines + settled + MostReloads, "written entries survive the kill");
            lines = Reloads(written);
        }

        static int Reloads(IEnumerable<string> lines) => JournalContent.Of(lines).Events.Count(e => e.Kind == EventKind.Configuration);

        static async Task ReloadAsync(ExporterProcess exporter, int times)
        {
            for (var i = 0; i < times; i++)
            {
                using var answer = await exporter.PostAsync("/-/reload");
                answer.EnsureSuccessStatusCode();
            }
        }
    }

    /// <summary>The disk is full when the exporter starts, and space is freed later.</summary>
    [RootFact("mount")]
    public async Task A_full_disk_costs_the_journal_and_nothing_else()
    {
        await RunningProcess.RunAsync("mount", ["-t", "tmpfs", "-o", "size=16k", "tmpfs", _folder]);
        try
        {
            var other = Path.Combine(_folder, "other");
            await File.WriteAllBytesAsync(other, new byte[16 << 10]);
            await using var exporter = await ExporterProcess.StartAsync(
                ["--endpoints", $"127.0.0.1:{Ports.Next()}", "--journal.file", JournalFile, "--web.enable-lifecycle"]);
            await Condition.EventuallyAsync(
                () => Task.FromResult(exporter.Log.Contains("journal write failed", StringComparison.Ordinal)),
                TimeSpan.FromSeconds(10),
                "the write failure is logged");
            await Condition.EventuallyAsync(
                async () =>
                {
                    using var status = await exporter.GetAsync("/api/v1/status");
                    return (await status.Content.ReadAsStringAsync()).Contains("journal writes are failing: ", StringComparison.Ordinal);
                },
                TimeSpan.FromSeconds(10),
                "a finding reports the write failure");
            (await exporter.ScrapeAsync()).Text.Value("etcd_probe_exporter_journal_pending_lines").Should().BePositive();

            File.Delete(other);
            await Condition.EventuallyAsync(
                async () =>
                {
                    using var answer = await exporter.PostAsync("/-/reload"); // Each reload adds an entry until the disk is full again.
                    return exporter.Log.Split("journal write failed").Length > 2;
                },
                TimeSpan.FromSeconds(30),
                "journal writes resume and then fail again");

            exporter.Log.Should().Contain("journal writes resumed");
            AppendFile.ReadLines(JournalFile).Should().HaveCountGreaterThan(10).And.OnlyContain(line => JournalLine.Parse(line) != null);
            JournalContent.Of(AppendFile.ReadLines(JournalFile)).Events.Should().Contain(
                e => e.Text.StartsWith("the exporter started", StringComparison.Ordinal), "buffered entries are written later");
        }
        finally
        {
            await RunningProcess.RunAsync("umount", ["-l", _folder]);
        }
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>Creates a journal of the given size in bytes that contains only heartbeat entries.</summary>
    private async Task FillAsync(int size)
    {
        var line = new JournalLine { At = DateTimeOffset.UnixEpoch }.ToBytes();
        File.Delete(AppendFile.Aside(JournalFile));
        await File.WriteAllBytesAsync(JournalFile, [.. Enumerable.Repeat(line, size / line.Length).SelectMany(bytes => bytes)]);
    }
}
