using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace EtcdProbeExporter.Common;

/// <summary>
/// Maps enum members to the names that metrics and JSON use. That is the member's name in snake_case, unless
/// <see cref="JsonStringEnumMemberNameAttribute"/> keeps a released name.
/// </summary>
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

        public static readonly Dictionary<T, string> Labels = Members.ToDictionary(member => member, member => GetLabel(member.ToString()));

        public static readonly Dictionary<string, T> ByLabel =
            Labels.ToDictionary(pair => pair.Value, pair => pair.Key, StringComparer.Ordinal);

        private static string GetLabel(string name) =>
            typeof(T).GetField(name)!.GetCustomAttribute<JsonStringEnumMemberNameAttribute>()?.Name
                ?? JsonNamingPolicy.SnakeCaseLower.ConvertName(name);
    }
}
