using System.Diagnostics;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using Xunit.Abstractions;

namespace EtcdProbeExporter.Tests.Etcd.Connection.Hostile;

/// <summary>
/// Probes each hostile server alongside a healthy one, over separate connections as in production. Calls to the healthy server must
/// succeed. Calls to the hostile server must complete in time with an appropriate reason. These tests run in isolation, because they
/// measure the whole process.
/// </summary>
[Collection(nameof(RunsAlone))]
public sealed class HostileServerTests(HealthyServerFixture fixture, ITestOutputHelper output) : IClassFixture<HealthyServerFixture>
{
    /// <summary>The allowed delay between the deadline of a call and its completion on a busy machine.</summary>
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(1);

    /// <summary>How long to repeat a slow measurement to rule out machine load as the cause.</summary>
    private static readonly TimeSpan RetryTimeout = TimeSpan.FromSeconds(60);

    private static readonly Dictionary<string, HostileServer> Servers =
        FrameFloods.All.Concat(BrokenServers.All).ToDictionary(p => p.Name, StringComparer.Ordinal);

    /// <summary>Fragments of .NET error messages that would not help an operator.</summary>
    private static readonly string[] InternalErrorFragments = ["disposed object", "Exception:", "did not complete the HTTP/2 handshake"];

    /// <summary>Each case runs in isolation for up to a second, so a quick run uses every fifth case.</summary>
    public static TheoryData<string> Names => [.. Servers.Keys.Where((_, i) => TestEffort.IsFullRun || i % 5 == 0)];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Hostile_server_does_not_starve_probes_of_a_healthy_server(string name)
    {
        var hostile = Servers[name];
        var maxCpu = hostile.Scheme == "https" ? 1.2 : 0.6; // The unit is one core.
        var (measurement, baseline) = (await fixture.MeasureAsync(hostile), fixture.Baseline);
        for (var waited = Stopwatch.StartNew(); IsSlow() && waited.Elapsed < RetryTimeout;)
        {
            // Another process or the JIT may be using the CPU. In that case the baseline is also slow, or a later measurement passes. A
            // server that starves other connections does so every time.
            baseline = (await fixture.MeasureAsync(null)).Healthy;
            measurement = await fixture.MeasureAsync(hostile);
        }

        var reasons = measurement.Hostile.Select(r => r.Failure is { } f ? FailureReasons.Classify(f).Label() : "ok").CountBy(r => r)
            .ToList();
        var reasonCounts = string.Join(", ", reasons.Select(r => $"{r.Key} {r.Value}"));
        output.WriteLine(string.Create(
            System.Globalization.CultureInfo.InvariantCulture,
            $"{name}: {reasonCounts}; dialed {measurement.DialCount}; CPU {measurement.CpuFraction:P0}; good member "
                + $"{measurement.Healthy}"));
        foreach (var text in measurement.Hostile.Select(r => r.Failure?.Detail).Distinct())
        {
            output.WriteLine($"    {text}");
        }

        measurement.Healthy.Failures.Should().BeEmpty();
        IsStarved(measurement.Healthy, baseline).Should()
            .BeFalse("the baseline is {0} and the measurement is {1}", baseline, measurement.Healthy);
        reasons.Select(r => r.Key).Should().NotBeEmpty().And.BeSubsetOf(hostile.AllowedReasons);
        measurement.Hostile.Max(r => r.Duration).Should().BeLessThan(HealthyServerFixture.HostileTimeout + GracePeriod);
        measurement.Hostile.Should()
            .OnlyContain(r => r.Failure == null || r.Failure.Detail.Length <= 310).And.NotContain(
                r => r.Failure != null && InternalErrorFragments.Any(i => r.Failure.Detail.Contains(i)));
        measurement.CpuFraction.Should().BeLessThan(maxCpu, "CPU usage is bounded even if every call needs a handshake");
        measurement.DialCount.Should().BeLessThanOrEqualTo(measurement.Hostile.Count, "each call dials at most once");
        (Directory.GetFileSystemEntries("/proc/self/fd").Length - fixture.BaselineHandles).Should()
            .BeLessThan(60, "file descriptors are released");
        GC.GetTotalMemory(forceFullCollection: true).Should().BeLessThan(fixture.BaselineMemory + 50_000_000);

        bool IsSlow() => IsStarved(measurement.Healthy, baseline) || measurement.CpuFraction >= maxCpu
            || measurement.Hostile.Max(r => r.Duration) >= HealthyServerFixture.HostileTimeout + GracePeriod;
    }

    private static bool IsStarved(HealthyServerFixture.Measurement healthy, HealthyServerFixture.Measurement baseline) =>
        healthy.Slowest > TimeSpan.FromMilliseconds(300) + (20 * baseline.Median)
        || healthy.Median > TimeSpan.FromMilliseconds(20) + (5 * baseline.Median);
}
