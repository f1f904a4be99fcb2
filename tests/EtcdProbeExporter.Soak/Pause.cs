namespace EtcdProbeExporter.Soak;

internal static class Pause
{
    /// <summary>Waits for the given duration. Returns false if the wait was canceled.</summary>
    public static async Task<bool> ForAsync(TimeSpan time, CancellationToken ended)
    {
        try
        {
            await Task.Delay(time, ended);
            return true;
        }
        catch (OperationCanceledException)
        {
            return false;
        }
    }
}
