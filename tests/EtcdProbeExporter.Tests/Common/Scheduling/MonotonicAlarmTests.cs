using System.Diagnostics;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;

namespace EtcdProbeExporter.Tests.Common.Scheduling;

public sealed class MonotonicAlarmTests
{
    [Theory]
    [InlineData(true, 0)]
    [InlineData(true, 30)]
    [InlineData(false, 0)]
    [InlineData(false, 30)]
    public async Task New_alarm_time_replaces_the_previous_one(bool useTimerFile, int delayMs)
    {
        using var alarm = new MonotonicAlarm(TimeProvider.System, useTimerFile);
        alarm.Set(TimeProvider.System.Now() + TimeSpan.FromHours(1));
        var waiting = Task.Factory.StartNew(alarm.Wait, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

        var setAt = Stopwatch.GetTimestamp();
        alarm.Set(TimeProvider.System.Now() + TimeSpan.FromMilliseconds(delayMs));
        await waiting.WaitAsync(Condition.Deadline);

        Stopwatch.GetElapsedTime(setAt).TotalMilliseconds.Should().BeGreaterThanOrEqualTo(delayMs - 1, "the alarm must not be early");
    }
}
