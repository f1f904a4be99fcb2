using System.Text.Json;
using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>
/// Translates the chart's AlertmanagerConfig objects to Alertmanager's syntax, as the Prometheus Operator does in
/// pkg/alertmanager/amcfg.go. Unlike the operator, it does not add a prefix to the receivers' names.
/// </summary>
internal static class ChartRoutes
{
    /// <summary>Returns the routes that the operator puts before the site's own.</summary>
    public static JsonArray GetRoutes(IEnumerable<JsonNode> objects) =>
        [.. objects.Where(o => o["spec"]?["route"] is not null).Select(ConvertTopRoute)];

    public static JsonNode GetReceiver(IEnumerable<JsonNode> objects, string name) =>
        objects.SelectMany(o => (o["spec"]?["receivers"]).Items()).Single(receiver => $"{receiver["name"]}" == name);

    /// <summary>Converts an entry of a list such as <c>slackConfigs</c>. It must not refer to a Secret.</summary>
    public static JsonObject ConvertIntegration(JsonNode integration)
    {
        var converted = ConvertNames(integration);
        foreach (var field in ((string[])["details", "headers"]).Where(converted.ContainsKey))
        {
            var pairs = converted[field].Items().Select(pair => KeyValuePair.Create($"{pair["key"]}", pair["value"]?.DeepClone()));
            converted[field] = new JsonObject(pairs);
        }

        return converted;
    }

    /// <summary>Returns the receivers that amtool finds for an alert, separated by commas.</summary>
    /// <param name="routes">The routes below a root whose receiver is <c>default</c>.</param>
    /// <param name="labels">The alert's labels, as arguments for a shell.</param>
    public static async Task<string> FindReceiversAsync(JsonNode routes, string labels)
    {
        var names = routes.Items().Select(route => $"{route["receiver"]}").Append("default").Distinct();
        var configuration = new { route = new { receiver = "default", routes }, receivers = names.Select(name => new { name }) };
        var file = Path.GetTempFileName();
        try
        {
            await File.WriteAllTextAsync(file, JsonSerializer.Serialize(configuration));
            var command = $"'{Tools.Find("amtool")}' config routes test --config.file '{file}' {labels}";
            return (await RunningProcess.RunAsync("sh", ["-c", command])).Trim();
        }
        finally
        {
            File.Delete(file);
        }
    }

    private static JsonObject ConvertTopRoute(JsonNode config)
    {
        var route = ConvertRoute(config["spec"]!["route"]!);
        route["matchers"]!.AsArray().Add((JsonNode)$"namespace=\"{config["metadata"]!["namespace"]}\"");
        route["continue"] = true;
        return route;
    }

    private static JsonObject ConvertRoute(JsonNode route)
    {
        var converted = ConvertNames(route);
        converted["matchers"] =
            new JsonArray([.. route["matchers"].Items().Select(m => (JsonNode)$"{m["name"]}{m["matchType"]}\"{m["value"]}\"")]);
        converted["routes"] = new JsonArray([.. route["routes"].Items().Select(ConvertRoute)]);
        return converted;
    }

    private static JsonObject ConvertNames(JsonNode node) => new(node.AsObject().Select(
        field => KeyValuePair.Create(JsonNamingPolicy.SnakeCaseLower.ConvertName(field.Key), field.Value?.DeepClone())));
}
