namespace EtcdProbeExporter.Alerting;

/// <summary>An expression, label or annotation of a rule. Only the parts that depend on a setting are still placeholders.</summary>
internal sealed record RuleText(IReadOnlyList<RuleTextPart> Parts)
{
    /// <summary>Joins the literal parts and the values of the placeholders.</summary>
    public string Render(Func<RuleTextPart, string> getValue) =>
        string.Concat(Parts.Select(part => part.Kind == RuleTextPartKind.Literal ? part.Argument : getValue(part)));
}

/// <param name="Argument">The key of a setting, unless the kind specifies something else.</param>
internal readonly record struct RuleTextPart(RuleTextPartKind Kind, string Argument);

/// <summary>
/// Determines how a part is rendered. <see cref="RuleGenerator"/> and the Helm chart's <c>_rules.tpl</c> must both support every kind.
/// </summary>
internal enum RuleTextPartKind
{
    /// <summary>The argument itself.</summary>
    Literal,

    /// <summary>A PromQL number.</summary>
    Number,

    /// <summary>A ratio in a description: <c>80%</c>.</summary>
    Percentage,

    /// <summary>A duration in a description: <c>5 minutes</c>.</summary>
    DurationInWords,

    /// <summary>The duration in the argument, extended to four scrape intervals.</summary>
    Range,

    RangeInWords,

    ForInWords,

    /// <summary>
    /// The first bucket bound that is not below a multiple of a setting, or else the last. The argument is <c>KEY,FACTOR,BOUND,BOUND</c>.
    /// </summary>
    BucketBound,

    /// <summary>The comma-separated labels in the argument, with <c>cluster_labels</c> expanded and duplicates removed.</summary>
    Labels,

    /// <summary>A quoted regular expression that matches exactly the names in a list.</summary>
    NamePattern,

    /// <summary>Matchers in braces, or nothing if there are none.</summary>
    Selector,

    /// <summary>Matchers followed by a comma, or nothing if there are none.</summary>
    LeadingMatchers,

    /// <summary>A matcher for each cluster label, as a format for <c>printf</c> in a Prometheus template.</summary>
    ClusterMatchers,

    /// <summary>The arguments for <see cref="ClusterMatchers"/>.</summary>
    ClusterValues,
}
