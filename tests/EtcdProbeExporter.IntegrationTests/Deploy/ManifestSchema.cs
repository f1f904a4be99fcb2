using System.Text.Json;
using System.Text.Json.Nodes;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>
/// Finds errors that the Kubernetes API server would reject: unknown kinds, unknown or missing fields, and values of the wrong type.
/// eng/checks/manifest-schema.sh generates the schema and documents its notation.
/// </summary>
internal static class ManifestSchema
{
    private static readonly JsonNode Schema = JsonNode.Parse(
        File.ReadAllText(Path.Combine(Repository.Root, "tests/EtcdProbeExporter.IntegrationTests/Deploy/manifest-schema.json")))!;

    public static IEnumerable<string> Validate(JsonNode manifest)
    {
        var kind = $"{manifest["apiVersion"]}/{manifest["kind"]}";
        return Schema["kinds"]![kind] is { } type ? Validate(manifest, type, kind) : [$"{kind} is an unknown kind"];
    }

    private static IEnumerable<string> Validate(JsonNode? value, JsonNode type, string path) => (value, type) switch
    {
        (null, _) => [$"{path} is empty"],
        (JsonArray list, JsonObject container) when container["[]"] is { } item =>
            list.SelectMany((v, i) => Validate(v, item, $"{path}/{i}")),
        (JsonObject map, JsonObject container) when container["{}"] is { } item =>
            map.SelectMany(v => Validate(v.Value, item, $"{path}/{v.Key}")),
        (JsonObject map, JsonValue name) when $"{name}" is ['#', .. var defined] => Validate(map, Schema["definitions"]![defined]!, path),
        (JsonObject map, JsonObject fields) when fields["[]"] is null && fields["{}"] is null =>
            map.SelectMany(field => fields[field.Key] is { } known && field.Key != "!"
                    ? Validate(field.Value, known, $"{path}/{field.Key}")
                    : [$"{path}/{field.Key} is unknown"])
                .Concat((fields["!"]?.AsArray() ?? []).Select(name => $"{name}").Where(name => !map.ContainsKey(name))
                    .Select(name => $"{path}/{name} is missing")),
        (JsonValue scalar, _) when MatchesType(type, scalar) => [],
        (_, JsonValue any) when $"{any}" == "any" => [],
        _ => [$"{path} is {value.ToJsonString()}, not {FormatType(type)}"],
    };

    private static string FormatType(JsonNode type) =>
        type is JsonArray alternatives ? $"[{string.Join(',', alternatives)}]" : type.ToJsonString();

    private static bool MatchesType(JsonNode type, JsonValue scalar) => type is JsonArray alternatives
        ? alternatives.Any(alternative => MatchesType(alternative!, scalar))
        : type is JsonValue && ($"{type}" == $"'{scalar}'" || $"{type}" == scalar.GetValueKind() switch
        {
            JsonValueKind.String => "string",
            JsonValueKind.Number => "number",
            _ => "boolean",
        });
}
