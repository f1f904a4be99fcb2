using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Cli;

/// <summary>Tests the demo script, which must still be running when the user opens its status page.</summary>
public sealed class DemoTests
{
    [ToolFact("etcd", "etcdctl", "setsid", "curl")]
    public async Task Demo_keeps_its_fault_active_until_terminated()
    {
        await using var demo = RunningProcess.Start(
            Path.Combine(Repository.Root, "eng/demo.sh"),
            ["--fault", "freeze"],
            new Dictionary<string, string> { ["EXPORTER_PROGRAM"] = string.Join(' ', ExporterProcess.Command) });

        // The demo prints this line after it has reported the fault.
        await Condition.EventuallyAsync(
            () => Task.FromResult(demo.Output), output => output.Contains("is still active", StringComparison.Ordinal),
            TimeSpan.FromMinutes(2), "the demo has reported the fault");
        var page = Regex.Match(demo.Output, @"status page +(\S+)").Groups[1].Value;
        using var http = new HttpClient();

        (await http.GetStringAsync(page)).Should().Contain("<title>PROBLEM");
        demo.HasExited.Should().BeFalse();
        await demo.SignalAsync("TERM");
        await demo.WaitForExitAsync();
        demo.Output.Should().Contain("cleaning up");
        await http.Invoking(h => h.GetStringAsync(page)).Should().ThrowAsync<HttpRequestException>();
    }
}
