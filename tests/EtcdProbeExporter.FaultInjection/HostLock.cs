namespace EtcdProbeExporter.FaultInjection;

/// <summary>Named locks that coordinate fault-injection runs on one host. The kernel releases them when the process exits.</summary>
internal static class HostLock
{
    /// <summary>Returns the lock, which is held until it is disposed, or null if a conflicting lock is held.</summary>
    public static IDisposable? TryAcquire(string name, bool isExclusive)
    {
        var path = Path.Combine(Path.GetTempPath(), $"etcd-probe-test-lock-{Environment.UserName}-{name}");
        try
        {
            // On Linux, .NET maps FileShare.None to an exclusive flock and every other value to a shared one.
            return new FileStream(path, FileMode.OpenOrCreate, FileAccess.Read, isExclusive ? FileShare.None : FileShare.Read);
        }
        catch (IOException)
        {
            return null;
        }
    }
}
