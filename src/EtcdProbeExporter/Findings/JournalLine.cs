using System.Text.Json;
using System.Text.Json.Serialization;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// One line of the journal: an event, an incident as it was then, or neither, which shows that the exporter ran. An incident has many
/// lines, of which the last one counts. While it goes on most are without its timeline, whose events have lines of their own.
/// </summary>
internal sealed record JournalLine
{
    public required DateTimeOffset At { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TimelineEvent? Event { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Incident? Incident { get; init; }

    /// <summary>With its line break.</summary>
    public byte[] ToBytes() => [.. JsonSerializer.SerializeToUtf8Bytes(this, HistoryJson.Stored.JournalLine), (byte)'\n'];

    /// <summary>Null: it is no whole line, because its writer was killed in the middle of it.</summary>
    public static JournalLine? Parse(string line)
    {
        try
        {
            return JsonSerializer.Deserialize(line, HistoryJson.Stored.JournalLine);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
