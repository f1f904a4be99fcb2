using System.Diagnostics;
using EtcdProbeExporter.Alerting;

namespace EtcdProbeExporter.Generator;

/// <summary>Generates the files in deploy/kubernetes/operator that must match what the chart renders by default.</summary>
internal static class OperatorManifests
{
    public static string GenerateRules()
    {
        var settings = new Dictionary<string, string> { ["labels.namespace"] = "kube-system", ["EtcdProbeWatchdog.enabled"] = "false" };
        var manifest = RuleGenerator.GenerateManifest(new RuleValues(settings));
        return manifest.Replace("\n    rules:\n", "\n    interval: 15s\n    rules:\n", StringComparison.Ordinal);
    }

    public static string GenerateInhibitionRules()
    {
        var rendered = RenderChart("--set=etcd.distribution=kubeadm", "--show-only=templates/alertmanagerconfig.yaml");
        return $$"""
            # Generated from the Helm chart's templates/alertmanagerconfig.yaml, which explains it.
            apiVersion: monitoring.coreos.com/v1alpha1
            kind: AlertmanagerConfig
            metadata:
              name: etcd-probe-exporter
              labels: { app.kubernetes.io/name: etcd-probe-exporter }
            {{rendered[rendered.IndexOf("spec:\n", StringComparison.Ordinal)..].TrimEnd()}}

            """;
    }

    private static string RenderChart(params string[] flags)
    {
        var installed = GeneratedFile.GetFullPath("artifacts/helm/helm");
        string[] arguments = ["template", "x", GeneratedFile.GetFullPath(GeneratedFiles.ChartDirectory), .. flags];
        using var helm = Process.Start(new ProcessStartInfo(File.Exists(installed) ? installed : "helm", arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        var errors = helm.StandardError.ReadToEndAsync();
        var output = helm.StandardOutput.ReadToEnd();
        helm.WaitForExit();
        return helm.ExitCode == 0 ? output : throw new InvalidOperationException($"helm template failed: {errors.Result}");
    }
}
