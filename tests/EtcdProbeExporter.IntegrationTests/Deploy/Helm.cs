using System.Diagnostics;
using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>Renders the chart with the real helm binary. No cluster is needed.</summary>
internal static class Helm
{
    public static readonly string ChartDirectory = Path.Combine(Repository.Root, "deploy/helm/etcd-probe-exporter");

    /// <summary>The path where eng/tools/install-test-tools.sh installs helm, which no distribution packages.</summary>
    private static readonly string InstalledPath = Path.Combine(Repository.Root, "artifacts/helm/helm");

    private static readonly string? Binary = File.Exists(InstalledPath) ? InstalledPath : Tools.Find("helm");

    /// <summary>The reason to skip tests that need helm, or null if helm is available.</summary>
    public static string? SkipReason => Binary is null ? "needs helm" : null;

    /// <summary>Returns the objects that an installation creates.</summary>
    /// <param name="namespaceName">The namespace of the release.</param>
    /// <param name="values">The values, in <c>--set</c> syntax.</param>
    public static IReadOnlyList<JsonNode> Template(string namespaceName, params string[] values)
    {
        var (code, output, errors) = Run(
            ["template", "etcd-probe-exporter", ChartDirectory, "--namespace", namespaceName,
                .. values.SelectMany(value => new[] { "--set", value })]);
        return code == 0 ? Yaml.ParseDocuments(output) : throw new InvalidOperationException($"{string.Join(' ', values)}: {errors}");
    }

    /// <summary>Returns the objects that an installation in the monitoring namespace creates from the text of a values file.</summary>
    public static IReadOnlyList<JsonNode> TemplateValues(string values, params string[] arguments)
    {
        var (code, output, errors) = Render(values, arguments);
        return code == 0 ? Yaml.ParseDocuments(output) : throw new InvalidOperationException($"{values}: {errors}");
    }

    public static (int ExitCode, string Output, string Errors) Render(string values, params string[] arguments) =>
        RunWithInput(values, ["template", "etcd-probe-exporter", ChartDirectory, "--namespace=monitoring", "--values=-", .. arguments]);

    public static (int ExitCode, string Output, string Errors) Run(params string[] arguments) => RunWithInput("", arguments);

    private static (int ExitCode, string Output, string Errors) RunWithInput(string input, string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo(Binary ?? throw new InvalidOperationException(SkipReason), arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        process.StandardInput.Write(input);
        process.StandardInput.Close();
        var errors = process.StandardError.ReadToEndAsync();
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return (process.ExitCode, output, errors.Result);
    }
}
