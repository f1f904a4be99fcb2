namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>Marks a test that needs kubectl. Unlike <see cref="ToolFactAttribute"/>, it also treats an old version as missing.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class KubectlFactAttribute : FactAttribute
{
    public KubectlFactAttribute()
    {
        Skip = Environment.GetEnvironmentVariable("CI") == "true" ? null : Kubectl.SkipReason;
    }
}
