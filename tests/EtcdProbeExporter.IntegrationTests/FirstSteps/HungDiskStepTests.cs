using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.FirstSteps;

/// <summary>Tests that the first step for a member with a hung disk is stable, both before and after the member is stopped.</summary>
[Trait("Run", "each-release")]
public sealed class HungDiskStepTests
{
    [EtcdFact("strace")]
    public async Task Step_stays_until_the_member_is_stopped_and_the_next_one_is_to_repair_the_disk()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", "500ms", "--probe.timeout", "2s"]);
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");
        await using var recorder = new FirstStepRecorder(exporter);
        var hung = await etcd.GetFollowerAsync();
        var healthy = etcd.Members.First(m => m != hung);

        await using (await hung.DelayFdatasyncAsync(TimeSpan.FromMinutes(5)))
        {
            await recorder.WaitForAsync(s => s.Cause == "disk_hangs", "the first step is about the hung disk");
            await recorder.RecordIntervalsAsync(healthy, 12);
            recorder.Steps.SkipWhile(s => s.Cause != "disk_hangs").Should()
                .OnlyContain(s => s.Action == "look" && s.Member == hung.Name && s.Mentions("Move the clients"));
            await hung.TerminateAsync(TimeSpan.FromSeconds(1));
        }

        await hung.KillAsync();
        await exporter.EventuallyAsync(s => s.State(hung) == "unreachable", "the member is down");
        await recorder.RecordIntervalsAsync(healthy, 8);

        var step = recorder.Steps[^1];
        (step.Action, step.Target, step.Member).Should().Be(("repair", "disk", hung.Name), "the step is: {0}", step.Text);
        step.Text.Should().Contain("disk");
        recorder.Steps.Should().NotContain(s => s.Cause == "down", "the disk has not been repaired").And.NotContain(s => s.GivesOrder);
    }
}
