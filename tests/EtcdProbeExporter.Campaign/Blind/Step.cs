using System.Text.Json;

namespace EtcdProbeExporter.Campaign.Blind;

/// <summary>What the exporter says is to be done first, as <c>/api/v1/status</c> has it.</summary>
/// <param name="Verb">restart, stop, start, free, repair, open, renew, correct, relieve, replace, wait or look.</param>
/// <param name="What">What it is done to.</param>
/// <param name="Endpoint">host:port of the member that is meant; null: it concerns the cluster, or the exporter.</param>
internal sealed record Step(string Verb, string What, string? Endpoint)
{
    private static readonly string[] Idle = ["wait", "look"];

    /// <summary>Empty where it is not known.</summary>
    public string Member { get; init; } = "";

    /// <summary>Endpoints, one after the other.</summary>
    public IReadOnlyList<string> Order { get; init; } = [];

    public string Text { get; init; } = "";

    public string Cause { get; init; } = "";

    /// <summary>Whether somebody who carries it out does nothing.</summary>
    public bool IsIdle => Idle.Contains(Verb);

    /// <summary>What is to be done to whom: the same thing to do, whatever the words say of times and numbers.</summary>
    public string Deed => $"{Verb} {What} {Endpoint ?? Member}".TrimEnd();

    /// <summary>Whether the runbook step is to restore connectivity if the member turns out to be running.</summary>
    public bool OpensWayIfItRuns => this is { Verb: "start", What: "member", Cause: "down" or "unreachable" };

    /// <summary>Whether the runbook step is to restore connectivity if the member responds on its own node.</summary>
    public bool OpensWayIfItAnswers => this is { Verb: "restart", What: "member", Cause: "silent_alone" };

    public override string ToString()
    {
        var whom = Member.Length > 0 ? Member : Endpoint ?? "";
        return string.Join(' ', new[] { Verb, What, whom, Cause.Length > 0 ? $"({Cause})" : "" }.Where(w => w.Length > 0));
    }
}

/// <summary>All that a blind operator reads: the first sentence and the first step. Pure.</summary>
/// <param name="Sentence">Empty while there is no incident.</param>
/// <param name="Step">Null: nothing is to be done.</param>
internal sealed record Advice(string Sentence, Step? Step)
{
    /// <param name="status">What <c>/api/v1/status</c> answered, of one cluster.</param>
    /// <exception cref="JsonException">It has no first step.</exception>
    public static Advice Read(string status)
    {
        using var document = JsonDocument.Parse(status);
        var cluster = document.RootElement.GetProperty("clusters")[0];
        var sentence = cluster.TryGetProperty("incident", out var incident) && incident.ValueKind == JsonValueKind.Object
            ? Text(incident, "sentence")
            : "";
        if (!cluster.TryGetProperty("first_step", out var step))
        {
            throw new JsonException("the status response has no first_step field");
        }

        return new Advice(sentence, step.ValueKind == JsonValueKind.Null ? null : new Step(
            Text(step, "verb"), Text(step, "what"), Text(step, "endpoint") is { Length: > 0 } endpoint ? endpoint : null)
        {
            Member = Text(step, "member"),
            Order = step.TryGetProperty("order", out var order) && order.ValueKind == JsonValueKind.Array
                ? [.. order.EnumerateArray().Select(e => e.GetString()!)]
                : [],
            Text = Text(step, "text"),
            Cause = Text(step, "cause"),
        });
    }

    private static string Text(JsonElement element, string name) =>
        element.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String ? value.GetString()! : "";
}
