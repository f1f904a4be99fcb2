using System.Text.Json;

namespace EtcdProbeExporter.FaultInjection.Remediation;

/// <summary>The first step that the exporter recommends in <c>/api/v1/status</c>.</summary>
/// <param name="Action">The value of the <c>verb</c> field, such as restart, replace or wait.</param>
/// <param name="Target">The value of the <c>what</c> field, such as member or disk.</param>
/// <param name="Endpoint">The host:port of the affected member, or null if the step concerns the cluster or the exporter.</param>
internal sealed record ReportedStep(string Action, string Target, string? Endpoint)
{
    private static readonly string[] PassiveActions = ["wait", "look"];

    /// <summary>The member's name, or an empty string if it is unknown.</summary>
    public string Member { get; init; } = "";

    /// <summary>The endpoints to act on, in order.</summary>
    public IReadOnlyList<string> Order { get; init; } = [];

    public string Text { get; init; } = "";

    public string Cause { get; init; } = "";

    /// <summary>Whether the step changes nothing, such as waiting or investigating.</summary>
    public bool IsPassive => PassiveActions.Contains(Action);

    /// <summary>Identifies the step by its action and target. The text is excluded, because its times and numbers keep changing.</summary>
    public string Key => $"{Action} {Target} {Endpoint ?? Member}".TrimEnd();

    /// <summary>Whether the step is read-only, as it is when the cause is not determined.</summary>
    public bool IsInvestigation => Action == "look";

    /// <summary>Whether the step takes a member out of service.</summary>
    public bool IsDisruptive => Action is "stop" or "restart" or "replace" or "remove" && Target == "member";

    /// <summary>Whether the text tells the operator to delete keys or raise the quota. The action and target do not show this.</summary>
    public bool AddressesLiveKeys =>
        Text.Contains("delete", StringComparison.OrdinalIgnoreCase) || Text.Contains("raise the quota", StringComparison.OrdinalIgnoreCase);

    /// <summary>Reads the action and target from the first two words of a step, because metrics contain only its text.</summary>
    public static ReportedStep FromText(string endpoint, string text) =>
        text.ToLowerInvariant().Split(' ', 3) is [var action, var target, _]
        ? new ReportedStep(action, target, endpoint) { Text = text }
        : new ReportedStep("", "", endpoint) { Text = text };

    public override string ToString()
    {
        var subject = Member.Length > 0 ? Member : Endpoint ?? "";
        return string.Join(' ', new[] { Action, Target, subject, Cause.Length > 0 ? $"({Cause})" : "" }.Where(w => w.Length > 0));
    }
}

/// <summary>The part of the exporter's status that the automated operator reads.</summary>
/// <param name="Summary">The incident summary, or an empty string if there is no incident.</param>
/// <param name="Step">The first step, or null if there is nothing to do.</param>
internal sealed record ReportedAdvice(string Summary, ReportedStep? Step)
{
    /// <summary>The headline of the status page, or an empty string if there is none.</summary>
    public string Headline { get; init; } = "";

    /// <summary>Parses the advice for the first cluster.</summary>
    /// <param name="status">The response from <c>/api/v1/status</c>.</param>
    /// <exception cref="JsonException">The response has no first_step field.</exception>
    public static ReportedAdvice Parse(string status)
    {
        using var document = JsonDocument.Parse(status);
        var cluster = document.RootElement.GetProperty("clusters")[0];
        var summary = cluster.TryGetProperty("incident", out var incident) && incident.ValueKind == JsonValueKind.Object
            ? GetString(incident, "sentence")
            : "";
        if (!cluster.TryGetProperty("first_step", out var step))
        {
            throw new JsonException("the status response has no first_step field");
        }

        return new ReportedAdvice(summary, step.ValueKind == JsonValueKind.Null ? null : new ReportedStep(
            GetString(step, "verb"), GetString(step, "what"), GetString(step, "endpoint") is { Length: > 0 } endpoint ? endpoint : null)
        {
            Member = GetString(step, "member"),
            Order = step.TryGetProperty("order", out var order) && order.ValueKind == JsonValueKind.Array
                ? [.. order.EnumerateArray().Select(e => e.GetString()!)]
                : [],
            Text = GetString(step, "text"),
            Cause = GetString(step, "cause"),
        })
        {
            Headline = GetString(cluster, "headline"),
        };
    }

    private static string GetString(JsonElement element, string name) =>
        element.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String ? value.GetString()! : "";
}
