using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness.Kubernetes;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>Renders the files in deploy/kubernetes with the real kubectl binary. No cluster is needed.</summary>
internal static class Kubectl
{
    /// <summary>The oldest tested minor version. Its built-in kustomize (4.5) supports wildcards in replacements.</summary>
    private const int MinMinorVersion = 24;

    private static readonly string? Binary = File.Exists(KubernetesTools.Kubectl) ? KubernetesTools.Kubectl : Tools.Find("kubectl");

    private static readonly Lazy<string?> CachedSkipReason = new(FindSkipReason);

    /// <summary>The reason to skip tests that need kubectl, or null if a supported version is available.</summary>
    public static string? SkipReason => CachedSkipReason.Value;

    public static IReadOnlyList<JsonNode> Kustomize(string directory) => Yaml.ParseDocuments(Run("kustomize", directory));

    public static JsonNode Patch(string file, string patch) =>
        Yaml.ParseDocuments(Run("patch", "--local", "-f", file, "--patch-file", patch, "-o", "yaml")).Single();

    private static string? FindSkipReason()
    {
        if (Binary is null)
        {
            return "needs kubectl";
        }

        var version = JsonNode.Parse(Run("version", "--client", "-o", "json"))!["clientVersion"]!["minor"]!.GetValue<string>();
        var minor = int.Parse(version.TrimEnd('+'), CultureInfo.InvariantCulture);
        return minor >= MinMinorVersion ? null : $"needs kubectl 1.{MinMinorVersion} or later, found 1.{minor}";
    }

    private static string Run(params string[] arguments)
    {
        using var process = Process.Start(
            new ProcessStartInfo(Binary ?? "kubectl", arguments) { RedirectStandardOutput = true, RedirectStandardError = true })!;
        var errors = process.StandardError.ReadToEndAsync();
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return process.ExitCode == 0
            ? output
            : throw new InvalidOperationException($"kubectl {string.Join(' ', arguments)}: {errors.Result}");
    }
}
