using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace EtcdProbeExporter.Common.Scheduling;

/// <summary>
/// Wakes one thread at a given time. On Linux, it uses a timerfd (timerfd_create(2)), which has sub-millisecond resolution and can be
/// rescheduled without waking the thread. .NET offers neither. Elsewhere, it waits whole milliseconds, and rescheduling wakes the thread.
/// </summary>
internal sealed partial class MonotonicAlarm : IDisposable
{
    // These values are the same on x86-64 and arm64 (include/uapi/linux/time.h, include/uapi/asm-generic/fcntl.h, timerfd.h).
    private const int ClockMonotonic = 1;
    private const int CloseOnExec = 0x80000;
    private const int AbsoluteTime = 1;

    private readonly TimeProvider _time;
    private readonly SafeFileHandle? _timerFile;
    private readonly AutoResetEvent _rescheduled = new(false);
    private long _dueAtTicks = long.MaxValue;

    /// <param name="time">A provider with the system's timestamps, which .NET reads from CLOCK_MONOTONIC on Linux.</param>
    /// <param name="useTimerFile">False to use the portable implementation on Linux too.</param>
    public MonotonicAlarm(TimeProvider time, bool useTimerFile = true)
    {
        _time = time;
        if (useTimerFile && OperatingSystem.IsLinux() && nint.Size == 8)
        {
            var descriptor = CreateTimerFile(ClockMonotonic, CloseOnExec);
            if (descriptor >= 0)
            {
                _timerFile = new SafeFileHandle(descriptor, ownsHandle: true);
            }
        }
    }

    /// <summary>
    /// Replaces the previous alarm time. The time is absolute, so a slow or suspended call does not postpone the alarm. Calls must not
    /// overlap.
    /// </summary>
    public void Set(Instant dueAt)
    {
        if (_timerFile is null)
        {
            Volatile.Write(ref _dueAtTicks, dueAt.Ticks);
            _rescheduled.Set();
            return;
        }

        var (seconds, ticks) = Math.DivRem(Math.Max(dueAt.Ticks, 1), TimeSpan.TicksPerSecond); // A time of zero would disarm the timer.
        var setting = new TimerSetting(
            PeriodSeconds: 0, PeriodNanoseconds: 0, Seconds: seconds, Nanoseconds: ticks * TimeSpan.NanosecondsPerTick);
        if (SetTimerFile(_timerFile, AbsoluteTime, in setting, previous: 0) != 0)
        {
            throw new IOException($"timerfd_settime failed: {Marshal.GetLastPInvokeErrorMessage()}");
        }
    }

    /// <summary>Blocks until the alarm time. A signal can end the wait early, so the caller must check the clock.</summary>
    public void Wait()
    {
        if (_timerFile is not null)
        {
            _ = Read(_timerFile, out _, sizeof(long));
            return;
        }

        while (_rescheduled.WaitOne(GetRemainingMilliseconds()))
        {
            // Wait again until the new time.
        }
    }

    public void Dispose()
    {
        _timerFile?.Dispose();
        _rescheduled.Dispose();
    }

    private int GetRemainingMilliseconds()
    {
        var remaining = new Instant(Volatile.Read(ref _dueAtTicks)) - _time.Now();
        return (int)Math.Clamp(Math.Ceiling(remaining.TotalMilliseconds), 0, int.MaxValue);
    }

    [LibraryImport("libc", EntryPoint = "timerfd_create")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int CreateTimerFile(int clock, int flags);

    [LibraryImport("libc", EntryPoint = "timerfd_settime", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int SetTimerFile(SafeFileHandle file, int flags, in TimerSetting setting, nint previous);

    [LibraryImport("libc", EntryPoint = "read")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint Read(SafeFileHandle file, out long expirations, nint count);

    /// <summary>The 64-bit layout of <c>itimerspec</c>.</summary>
    private readonly record struct TimerSetting(long PeriodSeconds, long PeriodNanoseconds, long Seconds, long Nanoseconds);
}
