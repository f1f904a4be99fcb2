namespace EtcdProbeExporter.Hosting;

/// <summary>
/// Detects file changes by polling. Kubernetes updates a ConfigMap volume by swapping symlinks, which a watcher on the file is not notified
/// of. Sending a reload signal is often not possible there either.
/// </summary>
/// <param name="interval">The polling interval, or zero to disable polling.</param>
internal sealed class FilePoller(TimeSpan interval, TimeProvider time)
{
    /// <summary>How long a change must be stable before it is applied, because an editor or a copy may still be writing.</summary>
    private static readonly TimeSpan SettleDelay = TimeSpan.FromSeconds(1);

    /// <summary>Polls until canceled.</summary>
    /// <param name="detectChange">Returns a fingerprint of the changed content, or null if nothing has changed.</param>
    /// <param name="onChanged">Called when a change has been stable for <see cref="SettleDelay"/>.</param>
    public async Task RunAsync(Func<Task<string?>> detectChange, Func<Task> onChanged, CancellationToken cancellationToken)
    {
        while (interval > TimeSpan.Zero)
        {
            await Task.Delay(interval, time, cancellationToken);
            if (await detectChange() is { } fingerprint)
            {
                await Task.Delay(SettleDelay, time, cancellationToken);
                if (await detectChange() == fingerprint)
                {
                    await onChanged();
                }
            }
        }
    }
}
