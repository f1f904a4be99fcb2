namespace EtcdProbeExporter.Alerting;

/// <summary>
/// A parsed rule template. The rule files, the Helm chart's data and the alert reference are all rendered from this model.
/// </summary>
/// <param name="Name">The name of the template, and of the file that is generated from it in the <c>rules</c> directory.</param>
/// <param name="Comment">The comment lines at the top of the generated file.</param>
internal sealed record RuleFile(string Name, string Comment, IReadOnlyList<RuleGroup> Groups);

/// <param name="Comment">The comment lines that precede the group in the generated file.</param>
internal sealed record RuleGroup(string Name, string Comment, IReadOnlyList<Rule> Rules);

/// <summary>A recording rule, or the part of an <see cref="Alert"/> that all rules have.</summary>
internal class Rule
{
    /// <summary>The name of the recorded series or of the alert.</summary>
    public required string Name { get; init; }

    /// <summary>The comment lines that precede the rule in the generated file.</summary>
    public required string Comment { get; init; }

    public required RuleText Expression { get; init; }

    /// <summary>The constant labels. They exclude the severity of an alert, which is a setting.</summary>
    public IReadOnlyDictionary<string, string> Labels { get; init; } = new Dictionary<string, string>();
}
