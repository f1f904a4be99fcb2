using EtcdProbeExporter.Campaign.Episodes;

namespace EtcdProbeExporter.Tests.Campaign;

public sealed class AccountsTests
{
    [Theory]
    [InlineData(10, 8, 2, "")]
    [InlineData(10, 8, 1, "a:1 put 1")]
    [InlineData(10, 9, 2, "a:1 put -1")]
    public void An_attempt_ends_well_or_badly(double attempts, double served, double failed, string open) =>
        Accounts.Differences(Scrape(attempts, 0, served, failed)).Where(d => d.Difference != 0)
            .Select(d => $"{d.Series} {d.Difference}").Should().Equal(open.Length > 0 ? [open] : []);

    /// <summary>The scrapes are 30 s apart, and the interval is 1 s.</summary>
    [Theory]
    [InlineData(30, 0, 0, true)]
    [InlineData(12, 18, 0, true)]
    [InlineData(27, 0, 0, true)]
    [InlineData(26, 0, 0, false)]
    [InlineData(34, 0, 0, false)]
    [InlineData(20, 0, 0, false)]
    [InlineData(20, 0, 7, true)]
    public void Slots_are_used_or_skipped_as_the_clock_says(double attempts, double skipped, double paused, bool isRight) =>
        Accounts.LostSlots(Scrape(5, 1), Scrape(5 + attempts, 1 + skipped), Seconds(30), Seconds(1), Seconds(paused))
            .Should().HaveCount(isRight ? 0 : 1);

    [Fact]
    public void A_series_that_ends_has_lost_its_slots() =>
        Accounts.LostSlots(Scrape(5, 1), "", Seconds(30), Seconds(1), Seconds(0)).Should().ContainSingle()
            .Which.Should().StartWith("a:1 put: ");

    private static string Scrape(double attempts, double skipped, double served = 0, double failed = 0) =>
        $$"""
            # HELP etcd_probe_attempts_total Attempts.
            # TYPE etcd_probe_attempts_total counter
            etcd_probe_attempts_total{etcd_endpoint="a:1",operation="put"} {{attempts}}
            # HELP etcd_probe_skipped_total Skipped ticks.
            # TYPE etcd_probe_skipped_total counter
            etcd_probe_skipped_total{etcd_endpoint="a:1",operation="put",reason="in_flight"} {{skipped}}
            # HELP etcd_probe_failures_total Failures.
            # TYPE etcd_probe_failures_total counter
            etcd_probe_failures_total{etcd_endpoint="a:1",operation="put",reason="timeout"} {{failed}}
            # HELP etcd_probe_duration_seconds Durations.
            # TYPE etcd_probe_duration_seconds histogram
            etcd_probe_duration_seconds_bucket{etcd_endpoint="a:1",operation="put",le="+Inf"} {{served}}
            etcd_probe_duration_seconds_sum{etcd_endpoint="a:1",operation="put"} {{served}}
            etcd_probe_duration_seconds_count{etcd_endpoint="a:1",operation="put"} {{served}}

            """;

    private static TimeSpan Seconds(double seconds) => TimeSpan.FromSeconds(seconds);
}
