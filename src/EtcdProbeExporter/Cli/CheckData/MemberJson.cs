using System.Text.Json;
using System.Text.Json.Serialization;
using EtcdProbeExporter.Etcd;
using Etcdserverpb;

namespace EtcdProbeExporter.Cli.CheckData;

/// <summary>A member in the database, or in the response of a peer port (server/etcdserver/api/membership/member.go).</summary>
internal sealed record MemberJson(
    [property: JsonPropertyName("id")] ulong Id,
    [property: JsonPropertyName("name")] string? Name,
    [property: JsonPropertyName("peerURLs")] string?[]? PeerUrls,
    [property: JsonPropertyName("clientURLs")] string?[]? ClientUrls,
    [property: JsonPropertyName("isLearner")] bool IsLearner)
{
    /// <exception cref="JsonException">The text does not describe a member.</exception>
    public static ClusterMember Parse(ReadOnlySpan<byte> json) =>
        Convert(JsonSerializer.Deserialize(json, MemberJsonContext.Default.MemberJson));

    /// <exception cref="JsonException">The text is not a list of members.</exception>
    public static IReadOnlyList<ClusterMember> ParseList(ReadOnlySpan<byte> json)
    {
        var members = JsonSerializer.Deserialize(json, MemberJsonContext.Default.MemberJsonArray) ?? [];
        return [.. members.Take(ClusterMember.MaxMembers).Select(Convert)];
    }

    /// <exception cref="JsonException">The text does not describe a member's attributes.</exception>
    public static IReadOnlyList<string> ParseClientUrls(string attributes) =>
        Convert(JsonSerializer.Deserialize(attributes, MemberJsonContext.Default.MemberJson)).ClientUrls;

    private static ClusterMember Convert(MemberJson? member)
    {
        if (member is null)
        {
            throw new JsonException("a member is null");
        }

        return ClusterMember.From(new Member
        {
            ID = member.Id,
            Name = member.Name ?? "",
            PeerURLs = { member.PeerUrls?.OfType<string>() ?? [] },
            ClientURLs = { member.ClientUrls?.OfType<string>() ?? [] },
            IsLearner = member.IsLearner,
        });
    }
}

[JsonSerializable(typeof(MemberJson[]))]
internal sealed partial class MemberJsonContext : JsonSerializerContext;
