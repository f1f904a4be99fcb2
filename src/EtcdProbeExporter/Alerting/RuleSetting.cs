namespace EtcdProbeExporter.Alerting;

/// <summary>
/// A value in the rules that users can override with <c>--set KEY=VALUE</c> or in the <c>--values</c> file. General settings and thresholds
/// are defined in <c>Templates/settings.yml</c>.
/// </summary>
internal sealed record RuleSetting(string Key, string Kind, string Default, string Help)
{
    public RuleValueParser Parser => RuleValueParser.ByKind[Kind];

    /// <summary>
    /// The allowed range (<c>1ms to 8s</c>, <c>at least 1</c>, <c>at most 1h</c>), or null if any valid value is allowed.
    /// </summary>
    public string? Limits { get; init; }

    /// <summary>The key of another setting that this value must be less than, or null if there is no such constraint.</summary>
    public string? LessThanKey { get; init; }

    /// <summary>The key of another setting whose value multiplies the default, or null if the default is fixed.</summary>
    public string? ScalesWithKey { get; init; }

    /// <summary>The key of another setting whose value multiplies the default only if that lowers it, or null.</summary>
    public string? ShrinksWithKey { get; init; }

    /// <summary>The key of another setting that this one defaults to twice of, or null.</summary>
    public string? TwiceKey { get; init; }

    /// <summary>Returns an error if the value is invalid, or null if it is valid. Constraints between settings are not checked.</summary>
    public string? Validate(string text)
    {
        var (value, error) = Parser.Parse(text);
        if (error is not null)
        {
            return error;
        }

        (string? min, string? max) = Limits?.Split(' ') switch
        {
            [var from, "to", var to] => (from, to),
            ["at", "least", var from] => (from, null),
            ["at", "most", var to] => (null, to),
            _ => (null, null),
        };
        var meetsMin = min is null || value >= Parser.Parse(min).Number;
        var meetsMax = max is null || value <= Parser.Parse(max).Number;
        if (meetsMin && meetsMax)
        {
            return null;
        }

        return min is null || max is null ? $"must be {Limits}" : $"must be between {min} and {max}";
    }
}
