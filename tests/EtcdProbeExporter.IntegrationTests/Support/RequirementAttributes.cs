using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Deploy;

namespace EtcdProbeExporter.IntegrationTests.Support;

/// <summary>A fact that is skipped unless the machine meets its <see cref="Requirements"/>. It does not need etcd.</summary>
[AttributeUsage(AttributeTargets.Method)]
public class ToolFactAttribute : FactAttribute
{
    public ToolFactAttribute(params string[] requirements) => Skip = ExceptInCi(Requirements.GetSkipReason(requirements));

    /// <summary>With <c>CI=true</c>, a test runs and fails instead of being skipped.</summary>
    internal static string? ExceptInCi(string? skipReason) => Environment.GetEnvironmentVariable("CI") == "true" ? null : skipReason;
}

/// <summary>The theory that corresponds to <see cref="ToolFactAttribute"/>.</summary>
[AttributeUsage(AttributeTargets.Method)]
public class ToolTheoryAttribute : TheoryAttribute
{
    public ToolTheoryAttribute(params string[] requirements) => Skip = new ToolFactAttribute(requirements).Skip;
}

/// <summary>A fact that also needs the etcd release under test.</summary>
public class EtcdFactAttribute(params string[] requirements) : ToolFactAttribute([EtcdRelease.NameUnderTest, .. requirements]);

/// <summary>A theory that also needs the etcd release under test.</summary>
public sealed class EtcdTheoryAttribute(params string[] requirements) : ToolTheoryAttribute([EtcdRelease.NameUnderTest, .. requirements]);

/// <summary>A fact that also needs etcd, Prometheus and Alertmanager.</summary>
public sealed class AlertingFactAttribute(params string[] requirements)
    : EtcdFactAttribute(["prometheus", "prometheus-alertmanager", .. requirements]);

/// <summary>A fact that also needs etcd and the permission to create namespaces and mounts.</summary>
public class RootFactAttribute(params string[] requirements) : EtcdFactAttribute([Requirements.Root, .. requirements]);

/// <summary>A fact that runs simulated nodes.</summary>
public sealed class NodeFactAttribute(params string[] requirements) : RootFactAttribute(["useradd", "ip", "pgrep", .. requirements]);

/// <summary>A fact that also needs etcd and the Kubernetes binaries.</summary>
public class KubernetesFactAttribute(params string[] requirements) : EtcdFactAttribute([Requirements.Kubernetes, .. requirements]);

/// <summary>A fact that also needs the commit of the <see cref="PreviousRelease"/>.</summary>
public sealed class HistoryFactAttribute : ToolFactAttribute
{
    public HistoryFactAttribute(params string[] requirements)
        : base(["git", .. requirements])
    {
        if (Skip is null && Tools.Find("git") is not null)
        {
            Skip = ExceptInCi(PreviousRelease.FindHistoryError());
        }
    }
}

/// <summary>The theory that corresponds to <see cref="HistoryFactAttribute"/>.</summary>
public sealed class HistoryTheoryAttribute : ToolTheoryAttribute
{
    public HistoryTheoryAttribute(params string[] requirements) => Skip = new HistoryFactAttribute(requirements).Skip;
}

/// <summary>A fact that needs Kubernetes and the chart of the previous release.</summary>
public sealed class ReleasedChartFactAttribute : KubernetesFactAttribute
{
    public ReleasedChartFactAttribute() => Skip ??= new HistoryFactAttribute().Skip;
}

/// <summary>The theory that corresponds to <see cref="ReleasedChartFactAttribute"/>.</summary>
public sealed class ReleasedChartTheoryAttribute : ToolTheoryAttribute
{
    public ReleasedChartTheoryAttribute() => Skip = new ReleasedChartFactAttribute().Skip;
}

/// <summary>A measurement on a kubeadm cluster that takes minutes and runs only with <c>MEASURE=1</c>.</summary>
public sealed class MeasurementTheoryAttribute : ToolTheoryAttribute
{
    public MeasurementTheoryAttribute() => Skip = Environment.GetEnvironmentVariable("MEASURE") == "1"
        ? new AlertingFactAttribute(Requirements.Root, Requirements.Kubernetes, "ip", "strace").Skip
        : "runs only with MEASURE=1";
}

/// <summary>A fact that needs kubectl in a supported version.</summary>
public class KubectlFactAttribute : ToolFactAttribute
{
    public KubectlFactAttribute() => Skip ??= ExceptInCi(Kubectl.SkipReason);
}

/// <summary>A fact that needs helm, and kubectl to compare its output with.</summary>
public sealed class HelmFactAttribute : KubectlFactAttribute
{
    public HelmFactAttribute() => Skip ??= ExceptInCi(Helm.SkipReason);
}

/// <summary>A fact that needs etcd and a browser.</summary>
public sealed class BrowserFactAttribute() : EtcdFactAttribute(Tools.Browser);
