using EtcdProbeExporter.Common;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing.JsonGateway;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Metrics;

/// <summary>Defines the metrics of <see cref="JsonGatewayProbe"/>. They are separate, so that no query over all operations changes.</summary>
internal static class JsonGatewayMetrics
{
    private static readonly MetricTable<JsonGatewayState?> Cluster = new MetricTable<JsonGatewayState?>(Label.Cluster)
        .Gauge(
            "etcd_probe_json_gateway_enabled",
            "1 if the cluster's JSON gateways are probed, and 0 if probe.json_gateway is false.",
            gateways => GaugeValue.FromBoolean(gateways?.IsProbed))
        .NeverExpires();

    private static readonly MetricTable<Source> Endpoint = new MetricTable<Source>(Label.Cluster, Label.Endpoint)
        .Gauge(
            "etcd_probe_json_gateway_success",
            "1 if the latest read through the endpoint's JSON gateway succeeded, and 0 if it failed while the same read worked over gRPC. "
                + "Absent while gRPC fails too, and for learners, gRPC proxies and kine.",
            source => source.Result is { } result ? GaugeValue.FromBoolean(result.Failure is null) : null)
        .Gauge(
            "etcd_probe_json_gateway_duration_seconds",
            "Latency of the latest read through the endpoint's JSON gateway, including the time to connect if that was needed. "
                + "Absent unless the read succeeded.",
            source => source.Result is { Failure: null } result ? result.Duration.TotalSeconds : null)
        .Info(
            "etcd_probe_json_gateway_failure_info",
            "1 while the endpoint's JSON gateway fails, and absent otherwise. "
                + "The reason label is not_found, common_name, unavailable, timeout, connect or other. "
                + "The expected label is configured if probe.json_gateway is true, and observed if a gateway of the cluster has worked. "
                + "It is unknown if none has since the exporter started, "
                + "and no for a load balancer or an older etcd release that has never served it.",
            [Label.Reason, "expected"],
            source => source.Failing is { } failing ? [failing.Failure.Kind.Label(), failing.Expectation.Label()] : null);

    public static IEnumerable<MetricDefinition> Definitions => [.. Cluster.Definitions, .. Endpoint.Definitions];

    public static void Update(FeatureSeries series, ClusterState state)
    {
        series.UpdateCluster(Cluster, state.JsonGateways);
        foreach (var endpoint in state.Endpoints)
        {
            var failing = state.JsonGateways?.Failing.FirstOrDefault(gateway => gateway.Endpoint.Label == endpoint.Label);
            series.UpdateEndpoint(Endpoint, endpoint.Label, new Source(JsonGatewayState.FindResult(endpoint), failing));
        }
    }

    private sealed record Source(JsonGatewayResult? Result, FailingJsonGateway? Failing);
}
