namespace EtcdProbeExporter.IntegrationTests.Support;

/// <summary>A measurement on a kubeadm cluster that takes minutes and runs only with <c>MEASURE=1</c>.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class MeasurementTheoryAttribute : TheoryAttribute
{
    public MeasurementTheoryAttribute() =>
        Skip = Environment.GetEnvironmentVariable("MEASURE") == "1" ? ControlPlaneFactAttribute.SkipReason : "runs only with MEASURE=1";
}
