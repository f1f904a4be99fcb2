using System.Diagnostics;
using System.Text.Json.Nodes;

namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>Renders the chart with the real helm binary. No cluster is needed.</summary>
internal static class Helm
{
    public static readonly string Chart = Path.Combine(Repository.Root, "deploy/helm/etcd-probe-exporter");

    /// <summary>The path where eng/install-test-tools.sh installs helm, which no distribution packages.</summary>
    private static readonly string Installed = Path.Combine(Repository.Root, "artifacts/helm/helm");

    private static readonly string? Program = File.Exists(Installed) ? Installed
        : ToolFactAttribute.MissingTools(["helm"], Environment.GetEnvironmentVariable("PATH") ?? "", isCi: false).Count == 0 ? "helm"
        : null;

    /// <summary>The reason to skip tests that need helm, or null if helm is available.</summary>
    public static string? Missing => Program is null ? "needs helm: run ./eng/install-test-tools.sh" : null;

    /// <summary>Returns the objects that an installation creates.</summary>
    /// <param name="space">The namespace of the release.</param>
    /// <param name="values">The values, in <c>--set</c> syntax.</param>
    public static IReadOnlyList<JsonNode> Template(string space, params string[] values)
    {
        var (code, output, errors) = Try(
            ["template", "etcd-probe-exporter", Chart, "--namespace", space, .. values.SelectMany(value => new[] { "--set", value })]);
        return code == 0 ? Yaml.Objects(output) : throw new InvalidOperationException($"{string.Join(' ', values)}: {errors}");
    }

    public static (int ExitCode, string Output, string Errors) Try(params string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo(Program ?? throw new InvalidOperationException(Missing), arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        var errors = process.StandardError.ReadToEndAsync();
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return (process.ExitCode, output, errors.Result);
    }
}
