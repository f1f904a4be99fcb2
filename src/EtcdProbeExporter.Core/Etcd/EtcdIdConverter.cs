using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace EtcdProbeExporter.Etcd;

internal sealed class EtcdIdConverter : JsonConverter<EtcdId>
{
    public override EtcdId Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        ulong.TryParse(reader.GetString(), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var id)
            ? new EtcdId(id)
            : throw new JsonException("an etcd ID must be a hexadecimal string");

    public override void Write(Utf8JsonWriter writer, EtcdId value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.ToString());
}
