namespace EtcdProbeExporter.Upgrade;

/// <summary>A blocker or a note about an upgrade.</summary>
/// <param name="IsBlocker">Whether the problem must be resolved before the upgrade. Otherwise it is only a note.</param>
/// <param name="Text">The problem and the recommended action, without a final period.</param>
/// <param name="Source">The URL of the etcd source, or null if the advice is based on the members' status.</param>
internal sealed record UpgradeAdvice(bool IsBlocker, string Text, string? Source = null)
{
    public static UpgradeAdvice Blocker(string text, string? source = null) => new(IsBlocker: true, text, source);

    public static UpgradeAdvice Note(string text, string? source = null) => new(IsBlocker: false, text, source);
}
