using EtcdProbeExporter.Campaign.Truth;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Campaign.Faults;

/// <summary>Faults that delay or block fdatasync for the WAL, the backend or both.</summary>
internal static class DiskFaults
{
    private static readonly TimeSpan Forever = TimeSpan.FromSeconds(120);

    private static readonly string[] DiskPages =
        ["EtcdDiskStalled", "EtcdWalFsyncSlow", "EtcdBackendCommitSlow", "EtcdWriteErrorBudgetBurn", "EtcdWriteLatencyBudgetBurn"];

    private static readonly Alerts OfAHang = new(["EtcdEndpointWriteStalled"], DiskPages, []);

    public static IReadOnlyList<Fault> All { get; } =
    [
        new(
            "WAL hangs",
            4,
            s => HangAsync(s, States.LogHangs, Part.TakesNone, m => m.DelayLogSyncAsync(Forever))) { Tools = ["strace"], Alerts = OfAHang },
        new(
            "backend hangs",
            4,
            s =>
                HangAsync(
                    s, States.DatabaseHangs, Part.Either, m => m.DelayDatabaseSyncAsync(Forever))) { Tools = ["strace"], Alerts = OfAHang },
        new(
            "disk hangs",
            3,
            s => HangAsync(s, States.LogHangs, Part.Either, m => m.DelayFdatasyncAsync(Forever))) { Tools = ["strace"], Alerts = OfAHang },
        new("slow WAL", 3, s => DelayAsync(s, (m, delay) => m.DelayLogSyncAsync(delay))) { Tools = ["strace"] },
        new(
            "slow backend",
            3,
            s => DelayAsync(s, (m, delay) => m.DelayDatabaseSyncAsync(delay))) { Tools = ["strace"] },
        new("slow disk", 2, s => DelayAsync(s, (m, delay) => m.DelayFdatasyncAsync(delay))) { Tools = ["strace"] },
    ];

    private static async Task<Repair> HangAsync(Scene scene, string[] states, Part part, Func<EtcdMember, Task<IAsyncDisposable>> begin)
    {
        var member = scene.Take();
        if (scene.Client.LeaderEndpoint() == scene.EndpointOf(member))
        {
            // The leader renews all leases, and remains the leader if only its backend hangs.
            scene.Ledger.MayPage.Add("EtcdLeaseFailing");
        }

        IAsyncDisposable? trace = null;
        return await scene.HoldAsync(
            member,
            scene.On(member, states) with { Part = part },
            async () => trace = await begin(member),
            async () => await trace!.DisposeAsync(),
            Place.Disk);
    }

    // The resulting latency is unpredictable, so the accepted states come from the independent client's results.
    private static async Task<Repair> DelayAsync(Scene scene, Func<EtcdMember, TimeSpan, Task<IAsyncDisposable>> begin)
    {
        var member = scene.Take();
        var delay = TimeSpan.FromMilliseconds(20 * Math.Pow(100, scene.Random.NextDouble())); // 20 to 2000 ms
        scene.Ledger.Note(FormattableString.Invariant($"{delay.TotalMilliseconds:0} ms"));
        scene.Ledger.MayPage.UnionWith(PagesOf(delay));
        IAsyncDisposable? trace = null;
        return await scene.HoldAsync(
            member,
            scene.On(member, States.Healthy) with { Demanded = false, Part = Part.Either },
            async () => trace = await begin(member, delay),
            async () => await trace!.DisposeAsync(),
            Place.Disk);
    }

    /// <summary>
    /// Returns the pages that an fsync delay may trigger. A backend commit syncs twice and its p99 comes from buckets that double in size,
    /// so a delay just over 60 ms can read as 250 ms. For the WAL, 250 ms can read as 500 ms. A write waits for both. A linearizable read
    /// between two writes waits for two WAL fsyncs on the leader, and the shortest timeout is 1 s.
    /// </summary>
    internal static string[] PagesOf(TimeSpan delay) =>
    [
        .. delay.TotalMilliseconds >= 60 ? ["EtcdBackendCommitSlow"] : (string[])[],
        .. delay.TotalMilliseconds >= 200 ? ["EtcdWriteLatencyBudgetBurn"] : (string[])[],
        .. delay.TotalMilliseconds >= 250 ? ["EtcdWalFsyncSlow"] : (string[])[],
        .. delay.TotalMilliseconds >= 400 ? ["EtcdClusterReadsFailing"] : (string[])[],
        .. delay.TotalMilliseconds >= 500 ? ["EtcdEndpointWriteStalled", "EtcdDiskStalled", "EtcdWriteErrorBudgetBurn"] : (string[])[],
    ];
}
