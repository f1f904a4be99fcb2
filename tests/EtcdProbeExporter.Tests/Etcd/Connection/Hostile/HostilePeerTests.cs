using System.Diagnostics;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using Xunit.Abstractions;

namespace EtcdProbeExporter.Tests.Etcd.Connection.Hostile;

/// <summary>
/// Every hostile peer beside a good member, each with connections of its own, as in real use. Whatever the one does, the other's calls
/// succeed, and the one's calls end in time and for a reason that says what it does. Runs alone: it meters the process.
/// </summary>
[Collection(nameof(RunsAlone))]
public sealed class HostilePeerTests(CalmMember calm, ITestOutputHelper output) : IClassFixture<CalmMember>
{
    /// <summary>Between the deadline of a call and its end, on a machine that is busy with other things.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    /// <summary>How long a peer has to show that it was the machine, and not the peer, that made things slow.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private static readonly Dictionary<string, HostilePeer> Peers =
        FrameStorms.All.Concat(BrokenAnswers.All).ToDictionary(p => p.Name, StringComparer.Ordinal);

    /// <summary>What tells an operator nothing.</summary>
    private static readonly string[] Internals = ["disposed object", "Exception:", "did not complete the HTTP/2 handshake"];

    /// <summary>Each has the machine to itself for up to a second, so a quick run takes every fifth.</summary>
    public static TheoryData<string> Names => [.. Peers.Keys.Where((_, i) => Thorough.IsRun || i % 5 == 0)];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task A_good_member_is_measured_well_beside(string name)
    {
        var hostile = Peers[name];
        var mostCpu = hostile.Scheme == "https" ? 1.2 : 0.6; // of one core
        var (beside, alone) = (await calm.MeasureAsync(hostile), calm.Baseline);
        for (var waited = Stopwatch.StartNew(); IsSlow() && waited.Elapsed < Patience;)
        {
            // Another process may have the machine, or the JIT something to do. Then the good member is slow by itself, too, or all is well
            // soon; a peer that starves others does it every time.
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
        IsStarved(beside.Good, alone).Should().BeFalse("alone it is {0}, this is {1}", alone, beside.Good);
        reasons.Select(r => r.Key).Should().NotBeEmpty().And.BeSubsetOf(hostile.Reasons);
        beside.Hostile.Max(r => r.Took).Should().BeLessThan(CalmMember.HostileTimeout + Grace);
        beside.Hostile.Should()
            .OnlyContain(r => r.Failure == null || r.Failure.Detail.Length <= 310).And.NotContain(
                r => r.Failure != null && Internals.Any(i => r.Failure.Detail.Contains(i)));
        beside.Cpu.Should().BeLessThan(mostCpu, "handshakes are dear, and there is one for every call");
        beside.Dialed.Should().BeLessThanOrEqualTo(beside.Hostile.Count, "no call is worth more than one dial");
        (Directory.GetFileSystemEntries("/proc/self/fd").Length - calm.Handles).Should().BeLessThan(60, "descriptors are given back");
        GC.GetTotalMemory(forceFullCollection: true).Should().BeLessThan(calm.Memory + 50_000_000);

        bool IsSlow() => IsStarved(beside.Good, alone) || beside.Cpu >= mostCpu
            || beside.Hostile.Max(r => r.Took) >= CalmMember.HostileTimeout + Grace;
    }

    private static bool IsStarved(CalmMember.Measured good, CalmMember.Measured alone) =>
        good.Slowest > TimeSpan.FromMilliseconds(300) + (20 * alone.Median)
        || good.Median > TimeSpan.FromMilliseconds(20) + (5 * alone.Median);
}
