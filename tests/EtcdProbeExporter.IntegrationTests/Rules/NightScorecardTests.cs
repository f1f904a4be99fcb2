using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;
using FluentAssertions.Execution;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>
/// Replays modeled hours through the disk alerts of both rule sets, and counts the incidents that they open. These alerts share one page
/// and one ticket (see PageGroupingTests), so an incident lasts while any of them fires.
/// </summary>
public sealed class NightScorecardTests : IDisposable
{
    private static readonly string[] BothSets = ["etcd-server.rules.yml", "minimal.yml"];

    /// <summary>The flags of OpenShift's slower speed, of k3s and RKE2, and of the profile, in the order of the published columns.</summary>
    private static readonly string[] ShippedSettings =
        ["--set=election_timeout=2s500ms", "--set=election_timeout=5s", "--profile=slow-disk"];

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("night-scorecard-");

    public static TheoryData<string> Nights { get; } = [.. Night.All.Select(night => night.Description)];

    [ToolTheory(Tools.NewestPromtool)]
    [MemberData(nameof(Nights))]
    public async Task Night_opens_the_published_number_of_incidents(string description)
    {
        var (position, night) = FindNight(description);
        var series = night.CreateSeries();

        foreach (var rules in TestEffort.SelectVariants(BothSets, position))
        {
            var (pages, tickets) = await CountIncidentsAsync(series, Path.Combine(RuleFiles.RulesDirectory, rules));

            pages.Should().BeInRange(Math.Min(1, night.MaxPages), night.MaxPages, rules);
            tickets.Should().BeInRange(Math.Min(1, night.MaxTickets), night.MaxTickets, rules);
            ReadPublishedCells(night)[0].Should().Be($"{pages}, {tickets}", rules);
        }
    }

    /// <summary>The exporter generates the rules, so EXPORTER_PROGRAM selects those of another release.</summary>
    [ToolTheory(Tools.NewestPromtool)]
    [MemberData(nameof(Nights))]
    public async Task Night_opens_the_published_number_of_incidents_with_the_shipped_settings(string description)
    {
        var (position, night) = FindNight(description);
        var series = night.CreateSeries();

        using var allFailures = new AssertionScope();
        foreach (var (index, flag) in TestEffort.SelectVariants([.. ShippedSettings.Index()], position))
        {
            var (pages, tickets) = await CountIncidentsAsync(series, await GenerateRulesAsync(flag));

            pages.Should().BeLessThanOrEqualTo(night.MaxPages, flag);
            (pages + tickets).Should().BeLessThanOrEqualTo(night.MaxPages + night.MaxTickets, flag);
            if (flag.Contains("election_timeout", StringComparison.Ordinal) && night.MaxTickets > 0)
            {
                tickets.Should().BePositive($"stalls delay the clients just as much with {flag}");
            }

            ReadPublishedCells(night)[index + 1].Should().Be($"{pages}, {tickets}", flag);
        }
    }

    [ToolTheory(Tools.NewestPromtool)]
    [InlineData("--set=election_timeout=5s", 0.55, true)]
    [InlineData("--set=election_timeout=5s", 0.2, false)]
    [InlineData("--profile=slow-disk", 0.55, false)]
    public async Task Only_the_profile_raises_the_fsync_latency_that_pages(string flag, double seconds, bool pages)
    {
        var duration = TimeSpan.FromMinutes(6);
        var series = ModeledHistogram.Create(ModeledHistogram.Fsyncs, perSecond: 20, duration, _ => seconds);

        var alerts = await RecordingReplay.RunAsync(series, duration, [WriteDiskAlerts(await GenerateRulesAsync(flag))]);

        alerts.Any(alert => alert.Pages).Should().Be(pages);
    }

    [ToolFact(Tools.NewestPromtool)]
    [Trait("Run", "quick")]
    public async Task Page_resolves_half_an_hour_after_the_repair_and_the_ticket_after_an_hour()
    {
        var repairedAt = TimeSpan.FromMinutes(15);
        var duration = TimeSpan.FromMinutes(90);
        var series = ModeledHistogram.Create(
            ModeledHistogram.Fsyncs, perSecond: 20, duration, now => now < repairedAt.TotalSeconds ? 0.7 : ModeledHistogram.FastSeconds);

        foreach (var rules in BothSets)
        {
            var diskAlerts = WriteDiskAlerts(Path.Combine(RuleFiles.RulesDirectory, rules));
            var alerts = await RecordingReplay.RunAsync(series, duration, [diskAlerts]);

            GetMinutesAfterRepair(alerts.Single(alert => alert.Pages)).Should().BeInRange(30, 32, rules);
            GetMinutesAfterRepair(alerts.Single(alert => !alert.Pages)).Should().BeInRange(60, 65, rules);
        }

        double GetMinutesAfterRepair(FiredAlert alert) => (Recording.FaultAt + alert.FiringAt.Max() - repairedAt).TotalMinutes;
    }

    public void Dispose() => _directory.Delete(recursive: true);

    private static (int Position, Night Night) FindNight(string description) =>
        Night.All.Index().Single(one => one.Item.Description == description);

    /// <summary>Returns the pages and tickets with the default settings, and then with each of <see cref="ShippedSettings"/>.</summary>
    private static string[] ReadPublishedCells(Night night) =>
        PublishedScorecards.ReadRow(night.Description).Split('|', StringSplitOptions.TrimEntries)[2..^1];

    private static int CountIncidents(IEnumerable<FiredAlert> alerts)
    {
        var firingAt = alerts.SelectMany(alert => alert.FiringAt).ToHashSet();
        return firingAt.Count(time => !firingAt.Contains(time - Recording.ScrapeInterval));
    }

    private async Task<(int Pages, int Tickets)> CountIncidentsAsync(List<RecordedSeries> series, string ruleFile)
    {
        var alerts = await RecordingReplay.RunAsync(series, Night.Length, [WriteDiskAlerts(ruleFile)]);
        return (CountIncidents(alerts.Where(alert => alert.Pages)), CountIncidents(alerts.Where(alert => !alert.Pages)));
    }

    /// <summary>Returns the path of the file with the disk alerts.</summary>
    private async Task<string> GenerateRulesAsync(string flag)
    {
        var directory = Path.Combine(_directory.FullName, "generated");
        var (exitCode, _, errors) = await ExporterProcess.RunAsync(["rules", "--output", directory, flag]);
        exitCode.Should().Be(0, errors);
        return Path.Combine(directory, "etcd-server.rules.yml");
    }

    /// <summary>Copies only the disk latency alerts of a rule file and their series, because promtool evaluates every rule at every step.</summary>
    private string WriteDiskAlerts(string ruleFile)
    {
        var rules = File.ReadAllText(ruleFile);
        var diskAlerts = Regex.Matches(rules, @"(?m)^( +)- (alert: Etcd(WalFsync|BackendCommit)|record: instance).+\n(\1  .*\n)+");
        var path = Path.Combine(_directory.FullName, Path.GetFileName(ruleFile));
        File.WriteAllText(path, "groups:\n- name: disks\n  rules:\n" + string.Concat(diskAlerts.Select(alert => alert.Value)));
        return path;
    }
}
