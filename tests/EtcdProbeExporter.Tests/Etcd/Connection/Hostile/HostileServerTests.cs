using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.TestSupport.Hostile;

namespace EtcdProbeExporter.Tests.Etcd.Connection.Hostile;

/// <summary>
/// Probes each hostile server alongside a healthy one, over separate connections as in production. Calls to the healthy server must
/// succeed. Calls to the hostile server must end with an appropriate reason. These tests run in isolation, because they check the whole
/// process for leaks. The benchmarks measure the effect on latency and CPU usage.
/// </summary>
[Collection(nameof(RunsAlone))]
public sealed class HostileServerTests(HealthyServerFixture fixture, ITestOutputHelper output) : IClassFixture<HealthyServerFixture>
{
    private static readonly Dictionary<string, HostileServer> Servers =
        FrameFloods.All.Concat(BrokenServers.All).ToDictionary(p => p.Name, StringComparer.Ordinal);

    /// <summary>Fragments of .NET error messages that would not help an operator.</summary>
    private static readonly string[] InternalErrorFragments = ["disposed object", "Exception:", "did not complete the HTTP/2 handshake"];

    /// <summary>Each case runs in isolation for up to a second, so a quick run uses every fifth case.</summary>
    public static TheoryData<string> Names => [.. Servers.Keys.Where((_, i) => TestEffort.IsExhaustive || i % 5 == 0)];

    [LinuxTheory]
    [MemberData(nameof(Names))]
    public async Task Hostile_server_does_not_fail_probes_of_a_healthy_server(string name)
    {
        var hostile = Servers[name];
        var run = await fixture.ProbeAsync(hostile);

        var reasons = run.Hostile.Select(r => r.Failure is { } f ? FailureReasons.Classify(f).Label() : "ok").CountBy(r => r)
            .ToList();
        var reasonCounts = string.Join(", ", reasons.Select(r => $"{r.Key} {r.Value}"));
        output.WriteLine($"{name}: {reasonCounts}; dialed {run.DialCount}");
        foreach (var text in run.Hostile.Select(r => r.Failure?.Detail).Distinct())
        {
            output.WriteLine($"    {text}");
        }

        run.HealthyFailures.Should().BeEmpty();
        reasons.Select(r => r.Key).Should().NotBeEmpty().And.BeSubsetOf(hostile.AllowedReasons);
        run.Hostile.Should()
            .OnlyContain(r => r.Failure == null || r.Failure.Detail.Length <= 310).And.NotContain(
                r => r.Failure != null && InternalErrorFragments.Any(i => r.Failure.Detail.Contains(i)));
        run.DialCount.Should().BeLessThanOrEqualTo(run.Hostile.Count, "each call dials at most once");
        (Directory.GetFileSystemEntries("/proc/self/fd").Length - fixture.BaselineHandles).Should()
            .BeLessThan(60, "file descriptors are released");
        GC.GetTotalMemory(forceFullCollection: true).Should().BeLessThan(fixture.BaselineMemory + 50_000_000);
    }
}
