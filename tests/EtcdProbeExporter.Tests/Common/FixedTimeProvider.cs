namespace EtcdProbeExporter.Tests.Common;

internal sealed class FixedTimeProvider : TimeProvider
{
    public override DateTimeOffset GetUtcNow() => new(2026, 11, 21, 1, 2, 3, 456, TimeSpan.Zero);
}
