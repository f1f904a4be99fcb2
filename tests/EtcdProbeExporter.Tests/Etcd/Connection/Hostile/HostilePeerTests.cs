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
public sealed class HostilePeerTests(CalmMember calm, ITestOutputHelper output) : IClassFixture<CalmMember>
{
    /// <summary>The allowed delay between the deadline of a call and its completion on a busy machine.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    /// <summary>How long to repeat a slow measurement to rule out machine load as the cause.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private static readonly Dictionary<string, HostilePeer> Peers =
        FrameStorms.All.Concat(BrokenAnswers.All).ToDictionary(p => p.Name, StringComparer.Ordinal);

    /// <summary>Fragments of .NET error messages that would not help an operator.</summary>
    private static readonly string[] Internals = ["disposed object", "Exception:", "did not complete the HTTP/2 handshake"];

    /// <summary>Each case runs in isolation for up to a second, so a quick run uses every fifth case.</summary>
    public static TheoryData<string> Names => [.. Peers.Keys.Where((_, i) => Thorough.IsRun || i % 5 == 0)];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task A_good_member_is_measured_well_beside(string name)
    {
        var hostile = Peers[name];
        var mostCpu = hostile.Scheme == "https" ? 1.2 : 0.6; // The unit is one core.
        var (beside, alone) = (await calm.MeasureAsync(hostile), calm.Baseline);
        for (var waited = Stopwatch.StartNew(); IsSlow() && waited.Elapsed < Patience;)
        {
            // Another process or the JIT may be using the CPU. In that case the baseline is also slow, or a later measurement passes. A
            // server that starves other connections does so every time.
            alone = (await calm.MeasureAsync(null)).Good;
            beside = await calm.MeasureAsync(hostile);
        }

        var reasons = beside.Hostile.Select(r => r.Failure is { } f ? FailureReasons.Classify(f).Label() : "ok").CountBy(r => r).ToList();
        var counted = string.Join(", ", reasons.Select(r => $"{r.Key} {r.Value}"));
        output.WriteLine(FormattableString.Invariant(
            $"{name}: {counted}; dialed {beside.Dialed}; CPU {beside.Cpu:P0}; good member {beside.Good}"));
        foreach (var text in beside.Hostile.Select(r => r.Failure?.Detail).Distinct())
        {
            output.WriteLine($"    {text}");
        }

        beside.Good.Failures.Should().BeEmpty();
        IsStarved(beside.Good, alone).Should().BeFalse("the baseline is {0} and the measurement is {1}", alone, beside.Good);
        reasons.Select(r => r.Key).Should().NotBeEmpty().And.BeSubsetOf(hostile.Reasons);
        beside.Hostile.Max(r => r.Took).Should().BeLessThan(CalmMember.HostileTimeout + Grace);
        beside.Hostile.Should()
            .OnlyContain(r => r.Failure == null || r.Failure.Detail.Length <= 310).And.NotContain(
                r => r.Failure != null && Internals.Any(i => r.Failure.Detail.Contains(i)));
        beside.Cpu.Should().BeLessThan(mostCpu, "CPU usage is bounded even if every call needs a handshake");
        beside.Dialed.Should().BeLessThanOrEqualTo(beside.Hostile.Count, "each call dials at most once");
        (Directory.GetFileSystemEntries("/proc/self/fd").Length - calm.Handles).Should().BeLessThan(60, "file descriptors are released");
        GC.GetTotalMemory(forceFullCollection: true).Should().BeLessThan(calm.Memory + 50_000_000);

        bool IsSlow() => IsStarved(beside.Good, alone) || beside.Cpu >= mostCpu
            || beside.Hostile.Max(r => r.Took) >= CalmMember.HostileTimeout + Grace;
    }

    private static bool IsStarved(CalmMember.Measured good, CalmMember.Measured alone) =>
        good.Slowest > TimeSpan.FromMilliseconds(300) + (20 * alone.Median)
        || good.Median > TimeSpan.FromMilliseconds(20) + (5 * alone.Median);
}
