namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>
/// Marks a test that needs helm, and kubectl to compare its output with. It is skipped like <see cref="ToolFactAttribute"/>.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class HelmFactAttribute : FactAttribute
{
    public HelmFactAttribute()
    {
        Skip = Environment.GetEnvironmentVariable("CI") == "true" ? null : Helm.SkipReason ?? Kubectl.SkipReason;
    }
}
