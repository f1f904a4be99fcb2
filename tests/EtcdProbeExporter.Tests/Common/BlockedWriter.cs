namespace EtcdProbeExporter.Tests.Common;

/// <summary>Blocks every write until it is unblocked or disposed, like a full pipe.</summary>
internal sealed class BlockedWriter : StringWriter
{
    private readonly TaskCompletionSource _blocked = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _unblocked = new();

    /// <summary>Completes when the first write starts.</summary>
    public Task Blocked => _blocked.Task;

    public void Unblock() => _unblocked.TrySetResult();

    public override void Write(string? value)
    {
        _blocked.TrySetResult();
        _unblocked.Task.Wait();
        base.Write(value);
    }

    protected override void Dispose(bool disposing)
    {
        Unblock();
        base.Dispose(disposing);
    }
}
