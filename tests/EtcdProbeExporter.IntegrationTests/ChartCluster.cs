using System.Net.Http.Json;
using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>
/// A Kubernetes control plane for the chart tests, with one Node and stand-ins for the Prometheus Operator's CRDs. The stand-ins accept any
/// field, so the unit tests check those objects against the operator's schema.
/// </summary>
public sealed class ChartCluster : IAsyncLifetime
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    private EtcdCluster? _etcd;
    private KubeApiServer? _server;

    internal KubeApiServer Server => _server!;

    public async Task InitializeAsync()
    {
        // xUnit creates a class fixture even if every test is skipped.
        if (new KubernetesFactAttribute().Skip is not null)
        {
            return;
        }

        _etcd = await EtcdCluster.StartAsync(1);
        _server = await KubeApiServer.StartAsync($"http://{_etcd.Endpoints}");
        foreach (var (kind, version) in new[]
        {
            ("PrometheusRule", "v1"), ("ServiceMonitor", "v1"), ("ScrapeConfig", "v1alpha1"), ("AlertmanagerConfig", "v1alpha1"),
        })
        {
            var plural = kind.ToLowerInvariant() + "s";
            await CreateAsync("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", $$"""
                { "metadata": { "name": "{{plural}}.monitoring.coreos.com" },
                  "spec": { "group": "monitoring.coreos.com", "scope": "Namespaced",
                    "names": { "kind": "{{kind}}", "plural": "{{plural}}" },
                    "versions": [{ "name": "{{version}}", "served": true, "storage": true,
                      "schema": { "openAPIV3Schema": {{CreateSchema().ToJsonString()}} } }] } }
                """);
            await Condition.EventuallyAsync(
                () => Server.RespondsAsync($"/apis/monitoring.coreos.com/{version}/{plural}", Timeout), Timeout, $"{kind} is served");
        }

        await CreateAsync("/api/v1/nodes", """
            { "metadata": { "name": "cp-1",
              "labels": { "node-role.kubernetes.io/control-plane": "", "node-role.kubernetes.io/etcd": "true" } } }
            """);
        await _server.StartControllerManagerAsync();
    }

    public async Task DisposeAsync()
    {
        foreach (var component in new IAsyncDisposable?[] { _server, _etcd }.OfType<IAsyncDisposable>())
        {
            await component.DisposeAsync();
        }
    }

    /// <summary>Creates a namespace that enforces a Pod Security level.</summary>
    internal async Task CreateNamespaceAsync(string name, string level)
    {
        await CreateAsync(
            "/api/v1/namespaces",
            $$"""{ "metadata": { "name": "{{name}}", "labels": { "pod-security.kubernetes.io/enforce": "{{level}}" } } }""");
        await Condition.EventuallyAsync(
            () => Server.RespondsAsync($"/api/v1/namespaces/{name}/serviceaccounts/default", Timeout), Timeout, $"{name} is ready");
    }

    /// <summary>Waits until the objects at an API path meet a condition.</summary>
    internal Task<List<JsonNode>> WaitForAsync(string path, Func<List<JsonNode>, bool> condition, string description) =>
        Condition.EventuallyAsync(() => ListAsync(path), condition, Timeout, description);

    internal Task WaitForPodAsync(string namespaceName, string text) => WaitForAsync(
        $"/api/v1/namespaces/{namespaceName}/pods",
        pods => pods.Exists(pod => pod["spec"]!.ToJsonString().Contains(text, StringComparison.Ordinal)),
        $"a pod in {namespaceName} contains {text}");

    internal async Task<List<JsonNode>> ListAsync(string path) =>
        [.. (await Server.Http.GetFromJsonAsync<JsonNode>(new Uri(path, UriKind.Relative)))!["items"]!.AsArray().OfType<JsonNode>()];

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

    private async Task CreateAsync(string path, string json)
    {
        using var response = await Server.Http.PostAsJsonAsync(new Uri(path, UriKind.Relative), JsonNode.Parse(json));
        response.IsSuccessStatusCode.Should().BeTrue("{0}", await response.Content.ReadAsStringAsync());
    }
}
