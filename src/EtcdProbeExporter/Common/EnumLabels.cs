using System.Text.Json;

namespace EtcdProbeExporter.Common;

/// <summary>The values of labels that form a closed set: each is the snake_case of its enum member.</summary>
internal static class EnumLabels
{
    public static string Label<T>(this T member)
        where T : struct, Enum => Set<T>.Labels[member];

    /// <summary>All members, in the order of the enum: series exist for each of them from the start.</summary>
    public static IReadOnlyList<T> All<T>()
        where T : struct, Enum => Set<T>.Members;

    /// <summary>The member with that label; null: there is none, as in what a later version has written.</summary>
    public static T? Find<T>(string? label)
        where T : struct, Enum => label is not null && Set<T>.ByLabel.TryGetValue(label, out var member) ? member : null;

    private static class Set<T>
        where T : struct, Enum
    {
        public static readonly T[] Members = Enum.GetValues<T>();

        public static readonly Dictionary<T, string> Labels =
            Members.ToDictionary(member => member, member => JsonNamingPolicy.SnakeCaseLower.ConvertName(member.ToString()));

        public static readonly Dictionary<string, T> ByLabel =
            Labels.ToDictionary(pair => pair.Value, pair => pair.Key, StringComparer.Ordinal);
    }
}
