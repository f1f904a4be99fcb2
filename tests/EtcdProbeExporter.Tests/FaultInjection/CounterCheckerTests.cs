using EtcdProbeExporter.FaultInjection.Trials;

namespace EtcdProbeExporter.Tests.FaultInjection;

public sealed class CounterCheckerTests
{
    [Theory]
    [InlineData(10, 8, 2, "")]
    [InlineData(10, 8, 1, "a:1 put 1")]
    [InlineData(10, 9, 2, "a:1 put -1")]
    public void Attempts_without_a_matching_success_or_failure_are_reported(
        double attempts, double succeeded, double failed, string expectedImbalance) =>
        CounterChecker.GetAttemptImbalances(CreateScrape(attempts, 0, succeeded, failed)).Where(d => d.Difference != 0)
            .Select(d => $"{d.Series} {d.Difference}").Should().Equal(expectedImbalance.Length > 0 ? [expectedImbalance] : []);

    /// <summary>The scrapes are 30 s apart, and the interval is 1 s.</summary>
    [Theory]
    [InlineData(30, 0, 0, true)]
    [InlineData(12, 18, 0, true)]
    [InlineData(27, 0, 0, true)]
    [InlineData(26, 0, 0, false)]
    [InlineData(34, 0, 0, false)]
    [InlineData(20, 0, 0, false)]
    [InlineData(20, 0, 7, true)]
    public void Run_and_skipped_ticks_must_match_the_elapsed_time(double attempts, double skipped, double hostLag, bool isCorrect) =>
        CounterChecker.CheckTicks(CreateScrape(5, 1), CreateScrape(5 + attempts, 1 + skipped), Seconds(30), Seconds(1), Seconds(hostLag))
            .Should().HaveCount(isCorrect ? 0 : 1);

    [Fact]
    public void Series_that_disappears_is_reported_as_missing_ticks() =>
        CounterChecker.CheckTicks(CreateScrape(5, 1), "", Seconds(30), Seconds(1), Seconds(0)).Should().ContainSingle()
            .Which.Should().StartWith("a:1 put: ");

    private static string CreateScrape(double attempts, double skipped, double succeeded = 0, double failed = 0) =>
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
            etcd_probe_duration_seconds_bucket{etcd_endpoint="a:1",operation="put",le="+Inf"} {{succeeded}}
            etcd_probe_duration_seconds_sum{etcd_endpoint="a:1",operation="put"} {{succeeded}}
            etcd_probe_duration_seconds_count{etcd_endpoint="a:1",operation="put"} {{succeeded}}

            """;
}
