using System.Diagnostics.CodeAnalysis;

namespace EtcdProbeExporter.Configuration.Parsing;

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
        if (message is null)
        {
            return false;
        }

        _errors.Add(raw.CreateError(message));
        return true;
    }

    public void AddWarning(ConfigurationError warning) => _warnings.Add(warning);

    public void AddWarning(SettingOrigin origin, string warning) => AddWarning(new ConfigurationError(origin, null, warning));

    public void AddWarning(RawSetting raw, string warning) => AddWarning(raw.CreateError(warning));

    private static List<ConfigurationError> SortByLocation(List<ConfigurationError> errors) =>
        [.. errors.Distinct().OrderBy(error => error.File is null ? -1 : error.Line ?? 0)];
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
