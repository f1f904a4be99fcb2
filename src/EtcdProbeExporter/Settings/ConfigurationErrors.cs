using System.Diagnostics.CodeAnalysis;

namespace EtcdProbeExporter.Settings;

/// <summary>Collects the errors and warnings found while a configuration is loaded.</summary>
internal sealed class ConfigurationErrors
{
    private readonly List<ConfigurationError> _errors = [];
    private readonly List<ConfigurationError> _warnings = [];

    public bool HasErrors => _errors.Count > 0;

    public IReadOnlyList<ConfigurationError> Errors => SortByLocation(_errors);

    public IReadOnlyList<string> Warnings => [.. SortByLocation(_warnings).Select(warning => warning.ToString())];

    public void Add(params IEnumerable<ConfigurationError> errors) => _errors.AddRange(errors);

    public void Add(SettingOrigin origin, string message) => Add(new ConfigurationError(origin, null, message));

    /// <summary>Records an error for a value unless the message is null. Returns whether an error was recorded.</summary>
    public bool Add(RawSetting raw, [NotNullWhen(true)] string? message)
    {
        Add(message is null ? [] : [raw.CreateError(message)]);
        return message is not null;
    }

    public void AddWarning(ConfigurationError warning) => _warnings.Add(warning);

    public void AddWarning(SettingOrigin origin, string warning) => AddWarning(new ConfigurationError(origin, null, warning));

    public void AddWarning(RawSetting raw, string warning) => AddWarning(raw.CreateError(warning));

    private static List<ConfigurationError> SortByLocation(List<ConfigurationError> errors) =>
        [.. errors.Distinct().OrderBy(error => error.File is null ? -1 : error.Line ?? 0)];
}

/// <summary>One configuration error or warning.</summary>
/// <param name="Key">
/// The flag, environment variable or key path, such as <c>--probe.interval</c>, <c>ETCDCTL_CERT</c> or <c>clusters[0].probe.key_prefix</c>.
/// </param>
/// <param name="Value">The offending value, or null if there is none or it may contain a secret.</param>
/// <param name="Message">What is wrong and how to fix it.</param>
internal sealed record ConfigurationError(string Key, string? Value, string Message)
{
    public ConfigurationError(SettingOrigin origin, string? value, string message)
        : this(origin.Key, value, message) => (_, File, Line, Column) = origin;

    public string? File { get; }

    public long? Line { get; }

    public long? Column { get; }

    /// <summary>Formats the error as one line that editors can link to: <c>etcd.yml:7: clusters[0].probe.interval "5": …</c>.</summary>
    public override string ToString()
    {
        var position = string.Concat(new[] { Line, Column }.OfType<long>().Select(number => $"{number}:"));
        return $"{(File is null ? "" : $"{File}:{position} ")}{Key}{(Value is null ? "" : $" {QuotedText.Quote(Value)}")}: {Message}";
    }
}

/// <summary>The result of loading: either a valid configuration or all of its errors.</summary>
internal sealed record ConfigurationResult
{
    /// <summary>The configuration, which is null if and only if <see cref="Errors"/> is not empty.</summary>
    public ExporterConfiguration? Configuration { get; init; }

    /// <summary>The errors in flags and environment variables, followed by those in files in line order.</summary>
    public IReadOnlyList<ConfigurationError> Errors { get; init; } = [];

    /// <summary>Settings that are valid but likely mistakes. Each warning is one line and contains no secrets.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    [MemberNotNullWhen(true, nameof(Configuration))]
    public bool IsValid => Configuration is not null;
}
