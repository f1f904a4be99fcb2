using System.ComponentModel;
using System.Reflection;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Schema;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Views;

namespace EtcdProbeExporter.Tests.Views;

/// <summary>
/// Verifies that docs/*.schema.json, which API clients rely on, match the serialized types. Set UPDATE_REFERENCE=1 to regenerate them.
/// </summary>
public sealed class StatusSchemaTests
{
    private static readonly Dictionary<string, (string Title, Type Type, JsonSerializerOptions Options)> Documents = new()
    {
        ["status"] = (
            "Cluster status: output of etcd-probe-exporter check -o json and GET /api/v1/status",
            typeof(StatusDocument),
            StatusJsonContext.Default.Options),
        ["incidents"] = (
            "Incidents: output of etcd-probe-exporter report -o json and GET /api/v1/incidents",
            typeof(IncidentsDocument),
            HistoryJsonContext.Default.Options),
        ["events"] = ("Timeline events: output of GET /api/v1/events", typeof(EventsDocument), HistoryJsonContext.Default.Options),
    };

    private static readonly Dictionary<Type, string> Named = new()
    {
        [typeof(ClusterDocument)] = "cluster",
        [typeof(EndpointDocument)] = "endpoint",
        [typeof(OperationDocument)] = "operation",
        [typeof(FindingDocument)] = "finding",
        [typeof(OpenIncidentDocument)] = "open_incident",
        [typeof(Incident)] = "incident",
        [typeof(Fault)] = "fault",
        [typeof(IncidentCost)] = "cost",
        [typeof(EndpointCost)] = "endpoint_cost",
        [typeof(TimelineEvent)] = "event",
    };

    private static readonly JsonSerializerOptions Readable = new()
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    [Theory]
    [InlineData("status")]
    [InlineData("incidents")]
    [InlineData("events")]
    public void The_documented_schema_is_the_one_of_what_is_written(string document)
    {
        var path = Path.Combine(Repository.Root, "docs", $"{document}.schema.json");
        var schema = Schema(document).ToJsonString(Readable) + "\n";
        if (Environment.GetEnvironmentVariable("UPDATE_REFERENCE") == "1")
        {
            File.WriteAllText(path, schema);
        }

        File.ReadAllText(path).Should().Be(schema);
    }

    [Theory]
    [InlineData("status")]
    [InlineData("incidents")]
    [InlineData("events")]
    public void Everything_in_it_is_explained(string document) =>
        Properties(Schema(document)).Where(p => p.Schema["description"] is null).Select(p => p.Name).Should().BeEmpty();

    private static JsonObject Schema(string document)
    {
        var (title, documented, options) = Documents[document];
        var definitions = new JsonObject();
        var root = options.GetJsonSchemaAsNode(
            documented, new JsonSchemaExporterOptions
            {
                TreatNullObliviousAsNonNullable = true,
                TransformSchemaNode = (context, node) => Transform(context, node, definitions),
            }).AsObject();
        var schema = new JsonObject
        {
            ["$schema"] = "https://json-schema.org/draft/2020-12/schema",
            ["title"] = title,
        };
        foreach (var (name, value) in root.ToList())
        {
            root.Remove(name);
            schema[name] = value;
        }

        schema["$defs"] = definitions;
        return schema;
    }

    private static JsonNode Transform(JsonSchemaExporterContext context, JsonNode node, JsonObject definitions)
    {
        var type = Nullable.GetUnderlyingType(context.TypeInfo.Type) ?? context.TypeInfo.Type;
        if (type == typeof(EtcdId)) // The schema exporter cannot see what a custom converter writes.
        {
            node = new JsonObject { ["type"] = context.TypeInfo.Type == type ? "string" : new JsonArray("string", "null") };
        }

        // The schema exporter marks get-only properties as nullable even when they are not.
        if (context.PropertyInfo is { Set: null, IsGetNullable: false, DeclaringType.Namespace: "EtcdProbeExporter.Views" }
            && node is JsonObject certain && certain["type"] is JsonArray types)
        {
            certain["type"] = types[0]!.DeepClone();
        }

        // Get-only properties cannot be declared required. The excluded ones stay optional because older releases lack them.
        if (context.TypeInfo.Properties is [_, ..] all && all.All(p => p.Set is null) && node is JsonObject written)
        {
            var always = all.Select(p => p.Name).Except(["incident", "first_step", "upgrade"]);
            written["required"] = new JsonArray([.. always.Select(required => (JsonNode)required)]);
        }

        if (Named.TryGetValue(type, out var name))
        {
            if (node is JsonObject whole && whole.ContainsKey("properties"))
            {
                Describe(whole, DescriptionOf(type));
                definitions[name] = whole.DeepClone();
            }

            var reference = new JsonObject { ["$ref"] = $"#/$defs/{name}" };
            Describe(reference, DescriptionOf(context.PropertyInfo?.AttributeProvider));
            return reference;
        }

        if (node is JsonObject property)
        {
            Describe(property, DescriptionOf(context.PropertyInfo?.AttributeProvider));
        }

        return node;
    }

    private static void Describe(JsonObject schema, string? description)
    {
        if (description is not null && !schema.ContainsKey("description"))
        {
            schema.Insert(Math.Min(1, schema.Count), "description", description);
        }
    }

    private static string? DescriptionOf(ICustomAttributeProvider? described) =>
        described?.GetCustomAttributes(typeof(DescriptionAttribute), false).Cast<DescriptionAttribute>().SingleOrDefault()?.Description;

    private static IEnumerable<(string Name, JsonObject Schema)> Properties(JsonNode? node) => node switch
    {
        JsonObject o =>
            (o["properties"] is JsonObject own ? own.Select(p => (p.Key, p.Value!.AsObject())) : [])
            .Concat(o.SelectMany(p => Properties(p.Value))),
        JsonArray a => a.SelectMany(Properties),
        _ => [],
    };
}
