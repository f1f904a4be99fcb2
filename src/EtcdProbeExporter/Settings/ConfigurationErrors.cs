using System.Diagnostics.CodeAnalysis;

namespace EtcdProbeExporter.Settings;

/// <summary>Collects everything there is to say about one configuration while it is read.</summary>
internal sealed class ConfigurationErrors
{
    private readonly List<ConfigurationError> _errors = [];
    private readonly List<ConfigurationError> _warnings = [];

    public bool HasErrors => _errors.Count > 0;

    public IReadOnlyList<ConfigurationError> Errors => InReadingOrder(_errors);

    public IReadOnlyList<string> Warnings => [.. InReadingOrder(_warnings).Select(warning => warning.ToString())];

    public void Refuse(params IEnumerable<ConfigurationError> errors) => _errors.AddRange(errors);

    public void Refuse(Origin place, string objection) => Refuse(new ConfigurationError(place, null, objection));

    /// <summary>Refuses a value if there is an objection, and says whether there is.</summary>
    public bool Refuse(Written written, [NotNullWhen(true)] string? objection)
    {
        Refuse(objection is null ? [] : [written.Error(objection)]);
        return objection is not null;
    }

    public void Warn(ConfigurationError warning) => _warnings.Add(warning);

    public void Warn(Origin place, string warning) => Warn(new ConfigurationError(place, null, warning));

    public void Warn(Written written, string warning) => Warn(written.Error(warning));

    private static List<ConfigurationError> InReadingOrder(List<ConfigurationError> found) =>
        [.. found.Distinct().OrderBy(finding => finding.File is null ? -1 : finding.Line ?? 0)];
}

/// <summary>One reason why a configuration is refused.</summary>
/// <param name="Key">Where it stands: <c>--probe.interval</c>, <c>ETCDCTL_CERT</c> or a path such as
/// <c>clusters[0].probe.key_prefix</c>.</param>
/// <param name="Value">The offending text; null when nothing was given or when it may hold a secret.</param>
/// <param name="Message">What is wrong with it and what would be right.</param>
internal sealed record ConfigurationError(string Key, string? Value, string Message)
{
    public ConfigurationError(Origin place, string? value, string message)
        : this(place.Key, value, message) => (_, File, Line, Column) = place;

    public string? File { get; }

    public long? Line { get; }

    public long? Column { get; }

    /// <summary>One line: <c>etcd.yml:7: clusters[0].probe.interval "5": …</c>, a form that editors can jump to.</summary>
    public override string ToString()
    {
        var position = string.Concat(new[] { Line, Column }.OfType<long>().Select(number => $"{number}:"));
        return $"{(File is null ? "" : $"{File}:{position} ")}{Key}{(Value is null ? "" : $" {QuotedText.Of(Value)}")}: {Message}";
    }
}

/// <summary>A configuration, or every reason why there is none.</summary>
internal sealed record ConfigurationResult
{
    /// <summary>Null exactly when <see cref="Errors"/> is not empty.</summary>
    public ExporterConfiguration? Configuration { get; init; }

    /// <summary>Flags and variables first, then the file from top to bottom.</summary>
    public IReadOnlyList<ConfigurationError> Errors { get; init; } = [];

    /// <summary>Allowed, but probably a mistake. One line each, without secrets.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    [MemberNotNullWhen(true, nameof(Configuration))]
    public bool IsValid => Configuration is not null;
}
