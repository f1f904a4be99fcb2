using System.Reflection;
using System.Runtime.CompilerServices;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Logging;
using EtcdProbeExporter.Tests.Common;
using Microsoft.Extensions.Logging;

namespace EtcdProbeExporter.Tests.Logging;

/// <summary>Checks every <see cref="LoggerMessageAttribute"/> method in the exporter.</summary>
public sealed class LogMessageTests
{
    private static readonly (MethodInfo Method, LoggerMessageAttribute Event)[] Messages =
    [
        .. from type in typeof(LogLineFormatter).Assembly.GetTypes().Concat(typeof(LogCategories).Assembly.GetTypes())
           from method in type.GetMethods(
               BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static | BindingFlags.Instance | BindingFlags.DeclaredOnly)
           from attribute in method.GetCustomAttributes<LoggerMessageAttribute>()
           orderby attribute.EventId
           select (method, attribute),
    ];

    [Fact]
    public void Event_ids_are_unique() => Messages.Select(m => m.Event.EventId).Should().NotBeEmpty().And.OnlyHaveUniqueItems();

    [Fact]
    public void Messages_are_distinct_fixed_strings_without_placeholders() =>
        Messages.Select(m => m.Event.Message).Should().OnlyHaveUniqueItems().And.OnlyContain(text => text != "" && !text.Contains('{'));

    /// <summary>Field names are public, and each is derived from a parameter name. Renaming a parameter is a breaking change.</summary>
    [Fact]
    public void Each_event_keeps_its_field_names_and_their_order()
    {
        string[] expected =
        [
            "101: endpoint cluster error",
            "102: operation endpoint cluster reason detail",
            "103: operation endpoint cluster",
            "104: operation cluster reason detail",
            "105: operation cluster",
            "106: cluster state evidence",
            "107: cluster",
            "108: leader member_id cluster term",
            "109: cluster",
            "110: cluster kind what",
            "111: endpoint cluster",
            "112: endpoint cluster",
            "113: cluster what",
            "114: cluster before after",
            "115: endpoint cluster explanation",
            "116: endpoint cluster",
            "117: endpoint cluster explanation",
            "118: endpoint cluster what",
            "119: prefix endpoint cluster error",
            "120: endpoint cluster",
            "121: cluster most left",
            "122: cluster history_bytes quota_bytes",
            "123: cluster",
            "124: endpoint cluster error",
            "125: cluster what",
            "126: cluster what",
            "130: cluster error",
            "131: cluster",
            "132: cluster",
            "133: cluster",
            "134: cluster error",
            "140: endpoint cluster",
            "141: endpoint cluster reason detail",
            "142: endpoint cluster",
            "200: warning",
            "202: address endpoints clusters",
            "203: error",
            "204: error",
            "205: clusters",
            "206: error",
            "207: error",
            "208: shard shards clusters",
            "210:",
            "211: error",
            "212: cluster error",
            "213:",
            "214: error",
            "301: where what err",
            "302: where what times type error",
            "401: error",
            "402: lost",
            "403: error",
            "411: path error",
            "412: path",
        ];

        Messages.Select(m => string.Join(' ', FieldsWrittenBy(m.Method).Prepend($"{m.Event.EventId}:"))).Should().Equal(expected);
    }

    private static IEnumerable<string> FieldsWrittenBy(MethodInfo method)
    {
        using var log = new RecordingLoggerFactory();
        method.Invoke(null, [.. method.GetParameters().Select(parameter => parameter.ParameterType switch
        {
            var type when type == typeof(ILogger) => log.CreateLogger("test"),
            var type when type == typeof(string) => "text",
            var type when type == typeof(Exception) => new InvalidOperationException(),
            var type => RuntimeHelpers.GetUninitializedObject(type),
        })]);

        var fields = log.Entries.Single().Keys;
        fields.Take(3).Should().Equal("level", "msg", "logger");
        return fields.Skip(3);
    }
}
