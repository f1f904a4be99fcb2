using System.Diagnostics;
using EtcdProbeExporter.Tests;

namespace EtcdProbeExporter.IntegrationTests.Support;

/// <summary>A fact that needs Kubernetes and the previously released chart, which it takes from the Git history.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class ReleasedChartFactAttribute : FactAttribute
{
    /// <summary>The released chart, as a Git tree.</summary>
    public const string Tree = "6c38578:deploy/helm/etcd-probe-exporter";

    public ReleasedChartFactAttribute()
    {
        Skip = new KubernetesFactAttribute().Skip ?? (IsInHistory() ? null : $"needs git and {Tree}: run git fetch --unshallow");
    }

    private static bool IsInHistory()
    {
        using var git = Process.Start(
            new ProcessStartInfo("env", ["git", "-C", Repository.Root, "cat-file", "-e", Tree]) { RedirectStandardError = true })!;
        git.WaitForExit();
        return git.ExitCode == 0;
    }
}
