using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Kubernetes;

namespace EtcdProbeExporter.IntegrationTests.Kubernetes;

/// <summary>Creates and reads the objects that the chart tests need on an API server.</summary>
internal static class ChartApiExtensions
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    public static async Task CreateAsync(this KubeApiServer server, string path, string json)
    {
        using var response = await server.Http.PostAsJsonAsync(new Uri(path, UriKind.Relative), JsonNode.Parse(json));
        response.IsSuccessStatusCode.Should().BeTrue("{0}", await response.Content.ReadAsStringAsync());
    }

    /// <summary>Creates a stand-in for a CRD. It accepts any field.</summary>
    public static async Task CreateCrdAsync(this KubeApiServer server, string kind, string version, string group = "monitoring.coreos.com")
    {
        var plural = kind.ToLowerInvariant() + "s";
        await server.CreateAsync("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", $$"""
            { "metadata": { "name": "{{plural}}.{{group}}" },
              "spec": { "group": "{{group}}", "scope": "Namespaced", "names": { "kind": "{{kind}}", "plural": "{{plural}}" },
                "versions": [{ "name": "{{version}}", "served": true, "storage": true,
                  "schema": { "openAPIV3Schema": {{CreateSchema().ToJsonString()}} } }] } }
            """);
        await Condition.EventuallyAsync(
            () => server.RespondsAsync($"/apis/{group}/{version}/{plural}", Timeout), Timeout, $"{kind} is served");
    }

    /// <summary>Creates a namespace that enforces a Pod Security level.</summary>
    public static async Task CreateNamespaceAsync(this KubeApiServer server, string name, string level)
    {
        await server.CreateAsync(
            "/api/v1/namespaces",
            $$"""{ "metadata": { "name": "{{name}}", "labels": { "pod-security.kubernetes.io/enforce": "{{level}}" } } }""");
        await Condition.EventuallyAsync(
            () => server.RespondsAsync($"/api/v1/namespaces/{name}/serviceaccounts/default", Timeout), Timeout, $"{name} is ready");
    }

    /// <summary>Waits until the objects at an API path meet a condition.</summary>
    public static Task<List<JsonNode>> WaitForAsync(
        this KubeApiServer server, string path, Func<List<JsonNode>, bool> condition, string description) =>
        Condition.EventuallyAsync(() => server.ListAsync(path), condition, Timeout, description);

    public static Task WaitForPodAsync(this KubeApiServer server, string namespaceName, string text) => server.WaitForAsync(
        $"/api/v1/namespaces/{namespaceName}/pods",
        pods => pods.Exists(
            pod => $"{pod["metadata"]!["annotations"]}{pod["spec"]!.ToJsonString()}".Contains(text, StringComparison.Ordinal)),
        $"a pod in {namespaceName} contains {text}");

    public static async Task<List<JsonNode>> ListAsync(this KubeApiServer server, string path) =>
        [.. (await server.Http.GetFromJsonAsync<JsonNode>(new Uri(path, UriKind.Relative)))!["items"]!.AsArray().OfType<JsonNode>()];

    /// <summary>
    /// Like the real CRDs, this schema defaults the action of a relabeling (pkg/apis/monitoring/v1, RelabelConfig). A manifest that omits
    /// the action then never matches the stored object.
    /// </summary>
    private static JsonObject CreateSchema()
    {
        return Map(("spec", Map(("relabelings", Relabelings()), ("endpoints", List(Map(("relabelings", Relabelings())))))));

        static JsonObject Relabelings() => List(Map(("action", new JsonObject { ["type"] = "string", ["default"] = "replace" })));

        static JsonObject List(JsonObject items) => new() { ["type"] = "array", ["items"] = items };

        static JsonObject Map(params (string Name, JsonObject Schema)[] fields) => new()
        {
            ["type"] = "object",
            ["x-kubernetes-preserve-unknown-fields"] = true,
            ["properties"] = new JsonObject(fields.Select(field => KeyValuePair.Create(field.Name, (JsonNode?)field.Schema))),
        };
    }
}
