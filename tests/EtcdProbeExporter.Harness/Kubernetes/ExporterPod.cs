using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.Harness.Kubernetes;

/// <summary>
/// Runs the chart's DaemonSet pod on a node, as a kubelet would: on the node's network, with the rendered arguments, environment, user and
/// mounts.
/// </summary>
internal sealed class ExporterPod : IAsyncDisposable
{
    private readonly SimulatedContainer _container;
    private readonly RunningProcess _process;

    private ExporterPod(SimulatedContainer container, RunningProcess process, KubeadmNode node, string port)
    {
        _container = container;
        _process = process;
        Node = node;
        Address = $"{node.Address}:{port}";
    }

    public KubeadmNode Node { get; }

    /// <summary>The host and port that Prometheus scrapes.</summary>
    public string Address { get; }

    /// <summary>Starts the pod and waits until its readiness probe passes.</summary>
    public static async Task<ExporterPod> StartAsync(RenderedChart chart, KubeadmNode node)
    {
        var spec = chart.Get("DaemonSet")["spec"]!["template"]!["spec"]!;
        var definition = spec["containers"]!.AsArray().Single()!;
        var environment = definition["env"]!.AsArray().ToDictionary(e => e!["name"]!.ToString(), e => GetVariableValue(e!, node));
        var options = new ContainerOptions
        {
            Mounts = [.. definition["volumeMounts"]!.AsArray().Select(m => ResolveMount(m!, spec, chart, node))],
            User = definition["securityContext"]?["runAsUser"]?.ToString(),
            Environment = [.. environment.Select(e => $"{e.Key}={e.Value}")],
            NetworkNamespace = (bool?)spec["hostNetwork"] == true
                ? node.NetworkNamespace
                : throw new NotSupportedException("only pods on the host network are supported"),
        };
        var arguments = definition["args"]!.AsArray().Select(argument =>
            environment.Aggregate(argument!.ToString(), (text, e) => text.Replace($"$({e.Key})", e.Value, StringComparison.Ordinal)));

        var container = await SimulatedContainer.CreateAsync();
        var port = definition["ports"]![0]!["containerPort"]!.ToString();
        var pod = new ExporterPod(container, container.Start(arguments, options), node, port);
        try
        {
            await pod.WaitUntilReadyAsync(definition["readinessProbe"]!["httpGet"]!["path"]!.ToString());
            return pod;
        }
        catch
        {
            await pod.DisposeAsync();
            throw;
        }
    }

    public async Task<string> GetAsync(string path) => await PlainHttp.TryGetAsync($"http://{Address}{path}")
        ?? throw new InvalidOperationException($"GET {path} failed on {Node.Name}: {_process.Errors}");

    public async Task<Scrape> ScrapeAsync() => new(ExpositionText.Parse(await GetAsync("/metrics")));

    public async ValueTask DisposeAsync()
    {
        await _process.DisposeAsync();
        await _container.DisposeAsync();
    }

    private Task WaitUntilReadyAsync(string path) => Condition.EventuallyAsync(
        async () => _process.HasExited
            ? throw new InvalidOperationException($"the exporter exited with code {_process.ExitCode}: {_process.Errors}")
            : await PlainHttp.TryGetAsync($"http://{Address}{path}") is not null,
        TimeSpan.FromSeconds(90),
        $"the pod on {Node.Name} is ready");

    private static string GetVariableValue(JsonNode variable, KubeadmNode node) =>
        (string?)variable["valueFrom"]?["fieldRef"]?["fieldPath"] switch
        {
            "status.hostIP" => node.Address,
            "spec.nodeName" => node.Name,
            _ => variable["value"]?.ToString() ?? throw new NotSupportedException($"unsupported variable: {variable}"),
        };

    private static (string Source, string Target) ResolveMount(JsonNode mount, JsonNode spec, RenderedChart chart, KubeadmNode node)
    {
        var volume = spec["volumes"]!.AsArray().Single(v => (string?)v!["name"] == (string?)mount["name"])!;
        var target = mount["mountPath"]!.ToString();
        if (volume["hostPath"] is { } hostPath)
        {
            return (node.GetHostPath(hostPath["path"]!.ToString()), target);
        }

        var configMap = (string?)volume["configMap"]?["name"] ?? throw new NotSupportedException($"unsupported volume: {volume}");
        var directory = Directory.CreateDirectory(node.GetHostPath($"/var/lib/kubelet/{configMap}")).FullName;
        foreach (var (file, content) in chart.Get("ConfigMap", configMap)["data"]!.AsObject())
        {
            File.WriteAllText(Path.Combine(directory, file), content!.ToString());
        }

        return (directory, target);
    }
}
