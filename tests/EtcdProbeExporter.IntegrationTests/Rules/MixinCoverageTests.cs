using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>
/// Replays a fault for each alert of the etcd mixin that the manual says to disable. The mixin's severities and "for" durations are those
/// of contrib/mixin/alerts/alerts.libsonnet in etcd-io/etcd, at commit 5bec2e08. The mixin cannot fire before that duration has passed.
/// </summary>
public sealed class MixinCoverageTests
{
    private const string Size = "etcd_mvcc_db_total_size_in_bytes";
    private const double Gigabyte = 1e9;
    private const double Quota = 2 * Gigabyte;

    /// <summary>The time in which the first sample of a fault is scraped and evaluated. The mixin needs it too.</summary>
    private static readonly TimeSpan FirstSample = 2 * Recording.ScrapeInterval;

    private static readonly TimeSpan ModeledLength = TimeSpan.FromMinutes(20);

    private static readonly Coverage[] All =
    [
        new("etcdMembersDown", Pages: false, Minutes: 20, "EtcdEndpointDown", () => Load("one-member-down")),
        new("etcdInsufficientMembers", Pages: true, Minutes: 3, "EtcdQuorumLost", () => Load("two-killed")),
        new("etcdNoLeader", Pages: true, Minutes: 1, "EtcdEndpointNoLeader", () => Load("follower-partitioned-without-status")),
        new("etcdNoLeader", Pages: true, Minutes: 1, "EtcdNoLeader", () => Load("two-killed")) { MinimalAlert = "EtcdQuorumLost" },

        // With an election every minute, the mixin's fourth is in the third minute.
        new("etcdHighNumberOfLeaderChanges", Pages: false, Minutes: 3 + 5, "EtcdFrequentLeaderChanges", () =>
            [CreateGauge("etcd_probe_cluster_raft_term", minutes => minutes < 0 ? 2 : 3 + Math.Floor(minutes))]),
        new("etcdHighNumberOfFailedGRPCRequests", Pages: false, Minutes: 5, "EtcdClientRequestsFailing", CreateFailedWrites)
        {
            MinimalAlert = null,
        },
        new("etcdGRPCRequestsSlow", Pages: false, Minutes: 10, "EtcdClientRequestsSlow", CreateSlowWrites) { MinimalAlert = null },
        new("etcdHighNumberOfFailedProposals", Pages: false, Minutes: 15, "EtcdClientRequestsFailing", CreateFailedWrites)
        {
            MinimalAlert = null,
        },
        new("etcdMemberCommunicationSlow", Pages: false, Minutes: 10 + 3, "EtcdPeerNetworkSlow", () =>
            CreateHistogram(ModeledHistogram.RoundTrips, 0.3))
        {
            MinimalAlert = null,
        },
        new("etcdHighFsyncDurations", Pages: true, Minutes: 10, "EtcdWalFsyncSlow", () => CreateHistogram(ModeledHistogram.Fsyncs, 1.2)),
        new("etcdHighCommitDurations", Pages: false, Minutes: 10, "EtcdBackendCommitSlow", () =>
            CreateHistogram(ModeledHistogram.Commits, 0.3)),
        new("etcdDatabaseQuotaLowSpace", Pages: true, Minutes: 10, "EtcdDatabaseFillingUp", () =>
            CreateDatabase(minutes => minutes < 0 ? 0.9 * Quota : 0.96 * Quota)),
        new("etcdExcessiveDatabaseGrowth", Pages: false, Minutes: 10 + 5, "EtcdDatabaseFillingUp", () =>
            CreateDatabase(minutes => Gigabyte + (minutes * Gigabyte / 120)))
        {
            MinimalAlert = null,
        },
        new("etcdDatabaseHighFragmentationRatio", Pages: false, Minutes: 60, "EtcdDatabaseFragmented", () =>
        [
            CreateGauge(Size, _ => Gigabyte, TimeSpan.FromMinutes(65)),
            CreateGauge("etcd_mvcc_db_total_size_in_use_in_bytes", minutes => minutes < 0 ? Gigabyte : Gigabyte / 5, TimeSpan.FromMinutes(65)),
        ])
        {
            MinimalAlert = null,
        },
    ];

    public static TheoryData<string> MixinAlerts { get; } = [.. All.Select(coverage => coverage.MixinAlert).Distinct()];

    [ToolTheory(Tools.NewestPromtool)]
    [MemberData(nameof(MixinAlerts))]
    public async Task Replacement_fires_as_soon_and_at_least_as_severely(string mixinAlert)
    {
        foreach (var coverage in All.Where(one => one.MixinAlert == mixinAlert))
        {
            await AssertFiresAsync(coverage, coverage.Alert, RecordingReplay.GetFullRules(RuleFiles.RulesDirectory));
            if (coverage.MinimalAlert is { } minimalAlert)
            {
                await AssertFiresAsync(coverage, minimalAlert, [RuleFiles.MinimalRulesPath]);
            }
        }
    }

    [Fact]
    [Trait("Run", "quick")]
    public void Manual_replaces_exactly_the_tested_alerts()
    {
        var manual = File.ReadAllText(Path.Combine(Repository.Root, "docs", "alerting.md"));

        var replaced =
            from row in Regex.Matches(manual, @"(?m)^\| (etcd\w+) \| ([^|]+) \|")
            from alert in row.Groups[2].Value.Split(", ")
            select (row.Groups[1].Value, alert);
        var keptWithMinimalRules = Regex.Matches(Regex.Match(manual, "With `minimal.yml`, keep .*").Value, @"etcd[A-Z]\w+");

        replaced.Should().BeEquivalentTo(All.Select(coverage => (coverage.MixinAlert, coverage.Alert)));
        keptWithMinimalRules.Select(name => name.Value).Should()
            .BeEquivalentTo(All.Where(coverage => coverage.MinimalAlert is null).Select(coverage => coverage.MixinAlert));
    }

    private static async Task AssertFiresAsync(Coverage coverage, string name, IEnumerable<string> ruleFiles)
    {
        var recording = new Recording([.. coverage.CreateSeries()]);
        var deadline = TimeSpan.FromMinutes(coverage.Minutes) + FirstSample;

        var alerts = await RecordingReplay.RunAsync(recording.Series, recording.Duration, ruleFiles);

        alerts.Should().Contain(alert => alert.Name == name && alert.After <= deadline && (alert.Pages || !coverage.Pages));
    }

    private static IEnumerable<RecordedSeries> Load(string scenario) => Deployment.OneExporter.SelectSeries(Recording.Load(scenario));

    private static List<RecordedSeries> CreateHistogram(string metric, double slowSeconds) => ModeledHistogram.Create(
        metric, perSecond: 1, ModeledLength, now => now < Recording.FaultAt.TotalSeconds ? ModeledHistogram.FastSeconds : slowSeconds);

    /// <summary>Returns the size and the quota as both etcd and the exporter report them.</summary>
    private static RecordedSeries[] CreateDatabase(Func<double, double> getSize) =>
    [
        CreateGauge(Size, getSize),
        CreateGauge("etcd_server_quota_backend_bytes", _ => Quota),
        CreateGauge("etcd_probe_endpoint_configured", _ => 1),
        CreateGauge("etcd_probe_member_db_size_bytes", getSize),
        CreateGauge("etcd_probe_member_db_quota_bytes", _ => Quota),
    ];

    private static RecordedSeries[] CreateFailedWrites() => [CreateWrites("grpc_server_handled_total", "grpc_code=\"Unavailable\"", 10)];

    private static RecordedSeries[] CreateSlowWrites() =>
    [
        CreateWrites("grpc_server_handled_total", "grpc_code=\"OK\"", 10),
        CreateWrites("grpc_server_handling_seconds_bucket", "le=\"+Inf\"", 10),
        CreateWrites("grpc_server_handling_seconds_bucket", "le=\"0.5\"", 0),
    ];

    /// <summary>Returns a counter of Txn requests that begins to rise at the fault.</summary>
    private static RecordedSeries CreateWrites(string metric, string label, double perSecond) =>
        CreateGauge(metric, minutes => Math.Max(0, minutes) * 60 * perSecond) with
        {
            Name = $$"""{{metric}}{instance="m0",grpc_service="etcdserverpb.KV",grpc_method="Txn",grpc_type="unary",{{label}}}""",
        };

    /// <param name="getValue">Returns the value at a given number of minutes after the fault.</param>
    private static RecordedSeries CreateGauge(string metric, Func<double, double> getValue, TimeSpan? length = null)
    {
        var values = Enumerable.Range(0, (int)((length ?? ModeledLength) / Recording.ScrapeInterval))
            .Select(scrape => getValue(((scrape * Recording.ScrapeInterval) - Recording.FaultAt).TotalMinutes))
            .Select(value => value.ToString("0", CultureInfo.InvariantCulture));
        return new("modeled", TimeSpan.Zero, $$"""{{metric}}{instance="m0",etcd_cluster="prod",etcd_endpoint="m0:2379"}""", [.. values]);
    }

    /// <param name="Pages">Whether the mixin's alert is critical, unless the manual says that its replacement only warns.</param>
    /// <param name="Minutes">How long after the fault the replacement may fire: the mixin's time, or what the manual says.</param>
    /// <param name="Alert">The replacement in the full set.</param>
    private sealed record Coverage(
        string MixinAlert, bool Pages, int Minutes, string Alert, Func<IEnumerable<RecordedSeries>> CreateSeries)
    {
        /// <summary>The replacement in rules/minimal.yml, or null if it has none.</summary>
        public string? MinimalAlert { get; init; } = Alert;
    }
}
