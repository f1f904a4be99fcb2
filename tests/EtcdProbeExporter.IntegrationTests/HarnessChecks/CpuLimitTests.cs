using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Faults;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.HarnessChecks;

/// <summary>Tests the fallback of <see cref="CpuLimit"/>, which the other tests do not use where cgroups are writable.</summary>
public sealed class CpuLimitTests
{
    [ToolFact("bash")]
    public async Task Duty_cycle_stops_and_resumes_the_process_and_leaves_it_running()
    {
        await using var process = RunningProcess.Start("sleep", ["600"]);

        await using (CpuLimit.StartDutyCycle(process.Id, millicores: 500))
        {
            foreach (var expected in new[] { true, false, true })
            {
                await Condition.EventuallyAsync(IsStoppedAsync, stopped => stopped == expected, TimeSpan.FromSeconds(60), "the next phase");
            }
        }

        (await IsStoppedAsync()).Should().BeFalse();

        async Task<bool> IsStoppedAsync() =>
            (await File.ReadAllTextAsync($"/proc/{process.Id}/stat")).Contains(") T ", StringComparison.Ordinal);
    }
}
