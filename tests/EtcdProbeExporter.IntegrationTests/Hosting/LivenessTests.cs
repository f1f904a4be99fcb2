using System.Net;
using System.Net.Sockets;
using System.Text;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Faults;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Hosting;

/// <summary>Delays the system call that sets the exporter's timers, which it makes while holding the timer lock.</summary>
public sealed class LivenessTests
{
    private const string SetTimer = "timerfd_settime";

    [EtcdFact("strace")]
    public async Task Probing_continues_while_setting_a_timer_is_slow()
    {
        await using var etcd = await EtcdCluster.StartAsync(1);
        await using var exporter = await ExporterProcess.StartAsync(etcd);

        await using var delay = await SyscallDelay.StartAsync(exporter.ProcessId, SetTimer, TimeSpan.FromMilliseconds(1.5));

        var before = (await exporter.ScrapeAsync()).ClusterAttempts("put");
        await exporter.EventuallyAsync(s => s.ClusterAttempts("put") >= before + 3, "three more puts complete");
    }

    [EtcdFact("strace")]
    public async Task Stuck_timers_fail_the_health_check_and_the_systemd_watchdog_while_metrics_are_served()
    {
        var socketName = $"etcd-probe-notify-{Guid.NewGuid()}";
        using var systemd = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        systemd.Bind(new UnixDomainSocketEndPoint($"\0{socketName}"));
        await using var etcd = await EtcdCluster.StartAsync(1);
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", "1s"],
            new Dictionary<string, string> { ["NOTIFY_SOCKET"] = $"@{socketName}", ["WATCHDOG_USEC"] = "60000000" });

        await using (await SyscallDelay.StartAsync(exporter.ProcessId, SetTimer, TimeSpan.FromMinutes(10)))
        {
            (await WaitForHealthAsync(HttpStatusCode.ServiceUnavailable)).Should()
                .Be("the exporter is stalled: cluster default: no evaluation has completed for over a minute\n");
            ReceiveMessages();
            await Condition.ThroughoutAsync(TimeSpan.FromSeconds(3), async () =>
            {
                var scrape = await exporter.ScrapeAsync();
                scrape.ClusterAttempts("put").Should().BePositive();
                scrape.Text.Samples("etcd_probe_cluster_split_brain").Should().BeEmpty();
                scrape.Text.Samples("etcd_probe_endpoint_state").Should().BeEmpty();
                ReceiveMessages().Should().BeEmpty();
            });
        }

        await WaitForHealthAsync(HttpStatusCode.OK);
        await Condition.EventuallyAsync(
            () => Task.FromResult(ReceiveMessages().Contains("WATCHDOG=1")), TimeSpan.FromSeconds(60), "systemd is notified again");
        await exporter.EventuallyAsync(s => s.ClusterMetric("writable") == 1, "the gauges return");
        exporter.Log.Should().Contain("exporter stalled", Exactly.Once()).And.Contain("exporter recovered", Exactly.Once());

        async Task<string> WaitForHealthAsync(HttpStatusCode expected) => (await Condition.EventuallyAsync(
            GetHealthAsync, health => health.Status == expected, TimeSpan.FromSeconds(120), $"/-/healthy returns {expected}")).Body;

        async Task<(HttpStatusCode Status, string Body)> GetHealthAsync()
        {
            try
            {
                using var response = await exporter.GetAsync("/-/healthy");
                return (response.StatusCode, await response.Content.ReadAsStringAsync());
            }
            catch (TaskCanceledException e)
            {
                return (HttpStatusCode.RequestTimeout, e.Message); // The thread pool needs a moment to replace its blocked threads.
            }
        }

        List<string> ReceiveMessages()
        {
            var (messages, buffer) = (new List<string>(), new byte[256]);
            while (systemd.Available > 0)
            {
                messages.Add(Encoding.UTF8.GetString(buffer, 0, systemd.Receive(buffer)));
            }

            return messages;
        }
    }
}
