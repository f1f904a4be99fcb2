using System.Text.Json;

namespace EtcdProbeExporter.Campaign.Blind;

/// <summary>The first step that the exporter recommends in <c>/api/v1/status</c>.</summary>
/// <param name="Verb">The value of the <c>verb</c> field, such as restart, replace or wait.</param>
/// <param name="What">The value of the <c>what</c> field, such as member or disk.</param>
/// <param name="Endpoint">The host:port of the affected member, or null if the step concerns the cluster or the exporter.</param>
internal sealed record Step(string Verb, string What, string? Endpoint)
{
    private static readonly string[] Idle = ["wait", "look"];

    /// <summary>The member's name, or an empty string if it is unknown.</summary>
    public string Member { get; init; } = "";

    /// <summary>The endpoints to act on, in order.</summary>
    public IReadOnlyList<string> Order { get; init; } = [];

    public string Text { get; init; } = "";

    public string Cause { get; init; } = "";

    /// <summary>Whether the step changes nothing, such as waiting or investigating.</summary>
    public bool IsIdle => Idle.Contains(Verb);

    /// <summary>Identifies the step by its action and target. The text is excluded, because its times and numbers keep changing.</summary>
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

/// <summary>The part of the exporter's status that the automated operator reads.</summary>
/// <param name="Sentence">The incident summary, or an empty string if there is no incident.</param>
/// <param name="Step">The first step, or null if there is nothing to do.</param>
internal sealed record Advice(string Sentence, Step? Step)
{
    /// <summary>Parses the advice for the first cluster.</summary>
    /// <param name="status">The response from <c>/api/v1/status</c>.</param>
    /// <exception cref="JsonException">The response has no first_step field.</exception>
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
