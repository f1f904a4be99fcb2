namespace EtcdProbeExporter.Campaign.Blind;

/// <summary>One line of the results: what was broken, and what came of doing what the exporter says. Written as JSON.</summary>
internal sealed record BlindResult
{
    public required int Seed { get; init; }

    public required int Number { get; init; }

    public required IReadOnlyList<string> Faults { get; init; }

    /// <summary>alone, together, soon or after.</summary>
    public string Timing { get; init; } = "";

    public required IReadOnlyList<string> Releases { get; init; }

    public int Members { get; init; }

    public DateTimeOffset Began { get; init; }

    /// <summary>The newest commit that changed the exporter.</summary>
    public string Revision { get; init; } = "";

    /// <summary>Releases that the draw chose from, and further arguments that it depends on.</summary>
    public IReadOnlyList<string> AtHand { get; init; } = [];

    public string Arguments { get; init; } = "";

    public double Seconds { get; init; }

    /// <summary>Whether the trial was run alone with --trial. Replays do not count toward the published figures.</summary>
    public bool IsReplay { get; init; }

    /// <summary>Why it was not healed; null: it was.</summary>
    public string? NotHealed { get; init; }

    public IReadOnlyList<string> Harms { get; init; } = [];

    /// <summary>What the operator did, and the cause that the exporter gave.</summary>
    public IReadOnlyList<string> Steps { get; init; } = [];

    public IReadOnlyList<string> NotApplied { get; init; } = [];

    /// <summary>Why the whole episode says nothing, such as a cluster that did not start; null: it counts.</summary>
    public string? Void { get; init; }

    public bool IsGood => NotHealed is null && Harms.Count == 0;
}
