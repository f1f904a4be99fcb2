using System.Text.Json;

namespace EtcdProbeExporter.Common;

/// <summary>Maps enum members to label values. Each label is the member's name in snake_case.</summary>
internal static class EnumLabels
{
    public static string Label<T>(this T member)
        where T : struct, Enum => Cache<T>.Labels[member];

    /// <summary>Gets all members in enum order, so that a series can be created for each of them at startup.</summary>
    public static IReadOnlyList<T> All<T>()
        where T : struct, Enum => Cache<T>.Members;

    /// <summary>Finds the member with the given label. Returns null for an unknown label, such as one written by a later version.</summary>
    public static T? Find<T>(string? label)
        where T : struct, Enum => label is not null && Cache<T>.ByLabel.TryGetValue(label, out var member) ? member : null;

    private static class Cache<T>
        where T : struct, Enum
    {
        public static readonly T[] Members = Enum.GetValues<T>();

        public static readonly Dictionary<T, string> Labels =
            Members.ToDictionary(member => member, member => JsonNamingPolicy.SnakeCaseLower.ConvertName(member.ToString()));

        public static readonly Dictionary<string, T> ByLabel =
            Labels.ToDictionary(pair => pair.Value, pair => pair.Key, StringComparer.Ordinal);
    }
}
