using System.Collections;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using EtcdProbeExporter.Campaign.Blind;
using EtcdProbeExporter.Campaign.Episodes;
using EtcdProbeExporter.Tests;

namespace EtcdProbeExporter.Campaign.Reports;

/// <summary>Stores results under artifacts/fault-injection: one file per run, one JSON line per trial.</summary>
internal static class Results
{
    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { LeaveOutWhatIsEmpty } },
    };

    public static string Folder => Directory.CreateDirectory(Path.Combine(Repository.Root, "artifacts", "fault-injection")).FullName;

    /// <summary>Returns the path of a new results file.</summary>
    /// <param name="seed">The seed of the run.</param>
    /// <param name="kind">"run" or "remediation".</param>
    public static string NewFile(int seed, string kind = "run") =>
        Path.Combine(Folder, string.Create(CultureInfo.InvariantCulture, $"{kind}-{DateTime.UtcNow:yyyyMMdd-HHmmss}-seed{seed}.jsonl"));

    public static void Append<T>(string file, T result) => File.AppendAllText(file, Line(result) + "\n");

    public static string Line<T>(T result) => JsonSerializer.Serialize(result, Json);

    public static IReadOnlyList<EpisodeResult> Read(IEnumerable<string> lines) => Read<EpisodeResult>(lines);

    /// <summary>Reads the first attempts of all fault-injection trials in a directory.</summary>
    public static IReadOnlyList<EpisodeResult> ReadTrials(string directory) => FirstAttempts(Read(Lines(directory, "run")));

    /// <summary>Reads the first attempts of all remediation trials in a directory.</summary>
    public static IReadOnlyList<BlindResult> ReadRemediationTrials(string directory) =>
        FirstAttempts(Read<BlindResult>(Lines(directory, "remediation")));

    /// <summary>Keeps the earliest conclusive attempt of each trial. Replays are regression checks and never count.</summary>
    public static IReadOnlyList<EpisodeResult> FirstAttempts(IEnumerable<EpisodeResult> results) =>
    [
        .. results.Where(r => r is { IsReplay: false, Void: null }).OrderBy(r => r.Began)
            .DistinctBy(r => TrialKey(r.Seed, r.Number, r.Faults, r.Releases)),
    ];

    /// <inheritdoc cref="FirstAttempts(IEnumerable{EpisodeResult})"/>
    public static IReadOnlyList<BlindResult> FirstAttempts(IEnumerable<BlindResult> results) =>
    [
        .. results.Where(r => r is { IsReplay: false, Void: null }).OrderBy(r => r.Began)
            .DistinctBy(r => TrialKey(r.Seed, r.Number, r.Faults, r.Releases)),
    ];

    /// <summary>Writes the evidence of a trial to a file and returns its path.</summary>
    public static string KeepEvidence(string episode, string evidence)
    {
        var file = Path.Combine(Folder, $"{episode}.txt");
        File.WriteAllText(file, evidence);
        return file;
    }

    // The same seed and number produce a different trial when the fault catalog or the available releases change.
    private static (int, int, string) TrialKey(int seed, int number, IEnumerable<string> faults, IEnumerable<string> releases) =>
        (seed, number, string.Join(',', faults.Concat(releases)));

    private static IEnumerable<string> Lines(string directory, string kind) =>
        Directory.GetFiles(directory, $"{kind}-*.jsonl").Order(StringComparer.Ordinal).SelectMany(File.ReadLines);

    private static List<T> Read<T>(IEnumerable<string> lines) => [.. lines.Select(line => JsonSerializer.Deserialize<T>(line, Json)!)];

    private static void LeaveOutWhatIsEmpty(JsonTypeInfo type)
    {
        foreach (var property in type.Properties.Where(p => !p.IsRequired))
        {
            var isNullable = Nullable.GetUnderlyingType(property.PropertyType) is not null;
            property.ShouldSerialize = (_, value) => value switch
            {
                null or "" => false,
                false or 0 or 0.0 => isNullable, // For a nullable property, zero is not the same as absent.
                ICollection { Count: 0 } => false,
                _ => true,
            };
        }
    }
}
