using System.Text.Json;
using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness.Alerting;

namespace EtcdProbeExporter.Harness.Kubernetes;

/// <summary>
/// Translates the chart's Prometheus Operator resources into configuration files, as the operator does in kube-prometheus-stack. The
/// fragments are written as JSON, which is valid YAML.
/// </summary>
/// <param name="speedup">The factor by which the rules, the evaluations and the scrapes are accelerated.</param>
internal sealed class OperatorConfiguration(RenderedChart chart, int speedup)
{
    /// <summary>
    /// Not accelerated, because the exporter is not: it must confirm a stall before it advises a disruptive step. In production, the
    /// alert's <c>for</c> duration, the evaluation interval and the group wait allow at least 30 seconds for that.
    /// </summary>
    private static readonly TimeSpan GroupWait = TimeSpan.FromSeconds(35);

    /// <summary>Much shorter than the stack's five minutes, so that an additional alert in a group is delivered promptly.</summary>
    public static TimeSpan GroupInterval => TimeSpan.FromSeconds(1);

    public string CreateRules()
    {
        var rules = chart.Get("PrometheusRule")["spec"]!.DeepClone();
        foreach (var group in rules["groups"]!.AsArray())
        {
            group!["interval"] = AcceleratedRules.Divide(group["interval"]!.ToString(), speedup);
        }

        foreach (var rule in rules["groups"]!.AsArray().SelectMany(group => group!["rules"]!.AsArray()).Select(rule => rule!.AsObject()))
        {
            rule["expr"] = AcceleratedRules.Accelerate(rule["expr"]!.ToString(), default, speedup);
            foreach (var key in ((string[])["for", "keep_firing_for"]).Where(rule.ContainsKey))
            {
                var duration = key == "for" ? rule[key]!.ToString() : AcceleratedRules.KeepFiringFor;
                rule[key] = AcceleratedRules.Divide(duration, speedup);
            }
        }

        return rules.ToJsonString();
    }

    /// <param name="pods">The ServiceMonitor's targets. The first one also answers requests to the Service.</param>
    public string CreatePrometheus(IReadOnlyList<ExporterPod> pods, string rulesFile, int alertmanagerPort)
    {
        var endpoint = chart.Get("ServiceMonitor")["spec"]!["endpoints"]![0]!;
        var members = chart.Get("ScrapeConfig")["spec"]!;
        var discoveryPath = new Uri(members["httpSDConfigs"]![0]!["url"]!.ToString()).PathAndQuery;
        var targets = pods.Select(pod => $$"""
            { targets: ['{{pod.Address}}'], labels: { namespace: {{RenderedChart.Namespace}}, pod: exporter-{{pod.Node.Name}},
                    __meta_kubernetes_pod_node_name: {{pod.Node.Name}} } }
            """);
        return $$"""
            global: { evaluation_interval: {{AcceleratedRules.Divide("30s", speedup)}} }
            rule_files: ['{{rulesFile}}']
            alerting: { alertmanagers: [{ static_configs: [{ targets: ['127.0.0.1:{{alertmanagerPort}}'] }] }] }
            scrape_configs:
              - job_name: service-monitor
                scrape_interval: {{AcceleratedRules.Divide(endpoint["interval"]!.ToString(), speedup)}}
                static_configs: [{{string.Join(", ", targets)}}]
                relabel_configs: {{ToRelabelConfigs(endpoint["relabelings"]!)}}
              - job_name: scrape-config
                scrape_interval: {{AcceleratedRules.Divide(members["scrapeInterval"]!.ToString(), speedup)}}
                http_sd_configs: [{ url: 'http://{{pods[0].Address}}{{discoveryPath}}', refresh_interval: 1s }]
                relabel_configs: {{ToRelabelConfigs(members["relabelings"]!)}}
            """;
    }

    /// <summary>
    /// Returns a configuration that groups alerts by namespace, as the stack does by default, and sends critical alerts to the receiver
    /// <c>pager</c>.
    /// </summary>
    public string CreateAlertmanager(string receiverUrl)
    {
        var rules = chart.Get("AlertmanagerConfig")["spec"]!["inhibitRules"]!.AsArray().Select(rule => new JsonObject
        {
            ["source_matchers"] = ToMatchers(rule!["sourceMatch"]!),
            ["target_matchers"] = ToMatchers(rule["targetMatch"]!),
            ["equal"] = rule["equal"]!.DeepClone(),
        });
        return FormattableString.Invariant($$"""
            route:
              receiver: discard
              group_by: [namespace]
              group_wait: {{GroupWait.TotalMilliseconds:0}}ms
              group_interval: {{GroupInterval.TotalMilliseconds:0}}ms
              repeat_interval: 12h
              routes: [{ matchers: [severity = critical], receiver: pager }]
            inhibit_rules: {{new JsonArray([.. rules]).ToJsonString()}}
            receivers:
              - name: discard
              - name: pager
                webhook_configs: [{ url: '{{receiverUrl}}/pager' }]
            """);
    }

    // The operator limits an inhibition rule to alerts from the resource's namespace (prometheus-operator, pkg/alertmanager/amcfg.go).
    private static JsonArray ToMatchers(JsonNode matches) => new(
    [
        .. matches.AsArray().Select(m => $"{m!["name"]}{m["matchType"]}\"{m["value"]}\"")
            .Append($"namespace=\"{RenderedChart.Namespace}\"").Select(matcher => JsonValue.Create(matcher)),
    ]);

    public static string ToRelabelConfigs(JsonNode relabelings) => new JsonArray(
    [
        .. relabelings.AsArray().Select(relabeling => new JsonObject(relabeling!.AsObject().Select(
            field => KeyValuePair.Create(JsonNamingPolicy.SnakeCaseLower.ConvertName(field.Key), field.Value?.DeepClone())))),
    ]).ToJsonString();
}
