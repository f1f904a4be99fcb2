using System.Text.Json;
using System.Text.Json.Nodes;

namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>
/// Finds errors that the Kubernetes API server would reject: unknown kinds, unknown or missing fields, and values of the wrong type.
/// eng/manifest-schema.sh generates the schema and documents its notation.
/// </summary>
internal static class ManifestSchema
{
    private static readonly JsonNode Schema = JsonNode.Parse(
        File.ReadAllText(Path.Combine(Repository.Root, "tests/EtcdProbeExporter.Tests/Deploy/manifest-schema.json")))!;

    public static IEnumerable<string> Errors(JsonNode manifest)
    {
        var kind = $"{manifest["apiVersion"]}/{manifest["kind"]}";
        return Schema["kinds"]![kind] is { } type ? Errors(manifest, type, kind) : [$"{kind} is an unknown kind"];
    }

    private static IEnumerable<string> Errors(JsonNode? value, JsonNode type, string path) => (value, type) switch
    {
        (null, _) => [$"{path} is empty"],
        (JsonArray list, JsonObject form) when form["[]"] is { } item => list.SelectMany((v, i) => Errors(v, item, $"{path}/{i}")),
        (JsonObject map, JsonObject form) when form["{}"] is { } item => map.SelectMany(v => Errors(v.Value, item, $"{path}/{v.Key}")),
        (JsonObject map, JsonValue name) when $"{name}" is ['#', .. var defined] => Errors(map, Schema["definitions"]![defined]!, path),
        (JsonObject map, JsonObject fields) when fields["[]"] is null && fields["{}"] is null =>
            map.SelectMany(field => fields[field.Key] is { } known && field.Key != "!"
                    ? Errors(field.Value, known, $"{path}/{field.Key}")
                    : [$"{path}/{field.Key} is unknown"])
                .Concat((fields["!"]?.AsArray() ?? []).Select(name => $"{name}").Where(name => !map.ContainsKey(name))
                    .Select(name => $"{path}/{name} is missing")),
        (JsonValue scalar, _) when Takes(type, scalar) => [],
        (_, JsonValue any) when $"{any}" == "any" => [],
        _ => [$"{path} is {value.ToJsonString()}, not {Text(type)}"],
    };

    private static string Text(JsonNode type) =>
        type is JsonArray alternatives ? $"[{string.Join(',', alternatives)}]" : type.ToJsonString();

    private static bool Takes(JsonNode type, JsonValue scalar) => type is JsonArray alternatives
        ? alternatives.Any(one => Takes(one!, scalar))
        : type is JsonValue && ($"{type}" == $"'{scalar}'" || $"{type}" == scalar.GetValueKind() switch
        {
            JsonValueKind.String => "string",
            JsonValueKind.Number => "number",
            _ => "boolean",
        });
}
