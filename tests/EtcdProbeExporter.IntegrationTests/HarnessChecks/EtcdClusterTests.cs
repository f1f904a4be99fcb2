using System.Diagnostics;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.HarnessChecks;

/// <summary>Tests the harness itself. If a fault were not really injected, the other tests would pass without checking anything.</summary>
public sealed class EtcdClusterTests
{
    private static readonly string[] PutCommand = ["put", "k", "v"];

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Cluster_runs_the_release_under_test_and_cleans_up_on_dispose()
    {
        var etcd = await EtcdCluster.StartAsync();
        var processes = etcd.Members.Select(m => m.ProcessId).ToList();
        try
        {
            (await RunningProcess.RunAsync(etcd.Release.Etcd, ["--version"])).Should()
                .StartWith($"etcd Version: {EtcdRelease.UnderTest.Name}.");
            (await etcd.EtcdctlAsync(PutCommand)).Trim().Should().Be("OK");
            (await etcd.GetRevisionAsync()).Should().Be(2);
            processes.Should().OnlyContain(p => Directory.Exists($"/proc/{p}"));
        }
        finally
        {
            await etcd.DisposeAsync();
        }

        processes.Should().NotContain(p => Directory.Exists($"/proc/{p}"));
        Directory.Exists(etcd.DataDirectory).Should().BeFalse();
    }

    [EtcdFact]
    public async Task Frozen_member_is_unresponsive_while_the_others_respond()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var frozen = await etcd.GetFollowerAsync();

        await frozen.FreezeAsync();
        (await EtcdCluster.TryGetRevisionAsync(frozen)).Should().BeNull();
        foreach (var other in etcd.Members.Where(m => m != frozen))
        {
            (await EtcdCluster.GetMemberIdAsync(other)).Should().NotBeEmpty();
            (await etcd.EtcdctlAsync(PutCommand, other.Endpoint)).Trim().Should().Be("OK");
        }

        await frozen.ThawAsync();
        await WaitForRevisionAsync(frozen, await etcd.GetRevisionAsync());
    }

    [EtcdFact]
    public async Task Killed_member_exits_and_catches_up_after_a_restart()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var killed = await etcd.GetFollowerAsync();
        var process = killed.ProcessId;

        await killed.KillAsync();
        Directory.Exists($"/proc/{process}").Should().BeFalse();
        (await EtcdCluster.TryGetRevisionAsync(killed)).Should().BeNull();
        await etcd.EtcdctlAsync(PutCommand, etcd.Members.First(m => m != killed).Endpoint);

        killed.Start();
        await WaitForRevisionAsync(killed, await etcd.GetRevisionAsync());
    }

    [EtcdTheory("strace")]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Fsync_delay_slows_every_put_until_it_is_removed(bool walOnly)
    {
        await using var etcd = await EtcdCluster.StartAsync(members: 1);
        var member = etcd.Members[0];
        var delay = TimeSpan.FromSeconds(1);

        await using (walOnly ? await member.DelayWalFsyncAsync(delay) : await member.DelayFdatasyncAsync(delay))
        {
            for (var i = 0; i < 2; i++)
            {
                var stopwatch = Stopwatch.StartNew();
                await etcd.EtcdctlAsync(PutCommand);
                stopwatch.Elapsed.Should().BeGreaterThan(delay * 0.9);
            }
        }

        File.ReadAllText($"/proc/{member.ProcessId}/status").Should().Contain("TracerPid:\t0");
        (await etcd.EtcdctlAsync(PutCommand)).Trim().Should().Be("OK");
    }

    private static Task<long?> WaitForRevisionAsync(EtcdMember member, long revision) => Condition.EventuallyAsync(
        () => EtcdCluster.TryGetRevisionAsync(member),
        r => r >= revision,
        TimeSpan.FromSeconds(60),
        $"{member.Name} has caught up to {revision}");
}
