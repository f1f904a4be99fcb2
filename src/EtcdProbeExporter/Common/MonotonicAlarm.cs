using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace EtcdProbeExporter.Common;

/// <summary>
/// Wakes one thread after a delay. On Linux, it uses a timerfd (timerfd_create(2)), which has sub-millisecond resolution and can be
/// rescheduled without waking the thread. .NET offers neither. Elsewhere, it waits whole milliseconds, and rescheduling wakes the thread.
/// </summary>
internal sealed partial class MonotonicAlarm : IDisposable
{
    // These values are the same on x86-64 and arm64 (include/uapi/linux/time.h, include/uapi/asm-generic/fcntl.h).
    private const int ClockMonotonic = 1;
    private const int CloseOnExec = 0x80000;

    private readonly SafeFileHandle? _timerFile;
    private readonly AutoResetEvent _rescheduled = new(false);
    private volatile int _delayMilliseconds = Timeout.Infinite;

    /// <param name="useTimerFile">False to use the portable implementation on Linux too.</param>
    public MonotonicAlarm(bool useTimerFile = true)
    {
        if (useTimerFile && OperatingSystem.IsLinux() && nint.Size == 8
            && CreateTimerFile(ClockMonotonic, CloseOnExec) is >= 0 and var descriptor)
        {
            _timerFile = new SafeFileHandle(descriptor, ownsHandle: true);
        }
    }

    /// <summary>Replaces the previous alarm time. Calls must not overlap.</summary>
    public void Set(TimeSpan delay)
    {
        if (_timerFile is null)
        {
            _delayMilliseconds = (int)Math.Clamp(Math.Ceiling(delay.TotalMilliseconds), 0, int.MaxValue);
            _rescheduled.Set();
            return;
        }

        var (seconds, ticks) = Math.DivRem(Math.Max(delay.Ticks, 1), TimeSpan.TicksPerSecond); // A delay of zero would disarm the timer.
        var setting = new TimerSetting(0, 0, seconds, ticks * TimeSpan.NanosecondsPerTick);
        if (SetTimerFile(_timerFile, 0, in setting, 0) != 0)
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

        while (_rescheduled.WaitOne(_delayMilliseconds))
        {
            // Wait again with the new delay.
        }
    }

    public void Dispose()
    {
        _timerFile?.Dispose();
        _rescheduled.Dispose();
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
