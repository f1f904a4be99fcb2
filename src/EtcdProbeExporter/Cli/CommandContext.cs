using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Configuration.Settings;
using EtcdProbeExporter.Configuration.Srv;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Cli;

/// <summary>
/// Provides a subcommand with its parsed command line, the process environment, and the host's implementations of <c>run</c> and
/// <c>check</c>. It also collects errors and writes the output.
/// </summary>
internal sealed record CommandContext(ParsedCommandLine Arguments, CliEnvironment Environment, HostedCommand Serve, HostedCommand Check)
{
    /// <summary>The usage and configuration errors found so far. A subcommand must not do any work if there are errors.</summary>
    public ConfigurationErrors Errors { get; } = Arguments.GetErrors();

    /// <summary>The values of the configuration settings on the command line, keyed by flag.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> Flags { get; init; } = Arguments.Flags;

    public ConfigurationLoader Loader => new(Flags, Environment.GetVariable, Environment.ReadFile)
    {
        VariableNames = Environment.VariableNames,
        SelectsCluster = Arguments.Subcommand.SelectsCluster,
        ToleratesCredentialErrors = Arguments.Subcommand is RunCommand,
    };

    public SettingFileReader Files => new(Environment.ReadFile, Errors);

    /// <summary>Returns the last value given for a flag. The text is empty if the flag is absent.</summary>
    public RawSetting GetRawValue(Setting flag) =>
        new(Arguments.GetValues(flag) is [.., var last] ? FlagValueCleaner.Clean(last) : "", new SettingOrigin(flag.Name));

    /// <summary>
    /// Parses a flag. Returns the type's default value if the flag is absent, empty or invalid. An invalid value adds an error.
    /// </summary>
    public T ReadFlag<T>(CommandFlag<T> flag) =>
        flag.Parser.ParseOrDefault(GetRawValue(flag) is { IsEmptyFlag: false } raw ? raw : null, default!, Errors);

    /// <summary>Records any load errors. Returns the configuration, or null if it or the command line is invalid.</summary>
    public ExporterConfiguration? Validate(ConfigurationResult loaded)
    {
        Errors.Add(loaded.Errors);
        if (!loaded.IsValid)
        {
            // An ignored variable explains why a setting is missing.
            Warn(loaded.Warnings.Where(warning => warning.StartsWith(EtcdctlVariables.Prefix, StringComparison.Ordinal)));
        }

        return Errors.HasErrors ? null : loaded.Configuration;
    }

    /// <summary>Writes the result to standard output and returns the exit code.</summary>
    public int WriteResult(string? text, int exitCode = ExitCode.Success)
    {
        Environment.Output.Write(text);
        return exitCode;
    }

    /// <summary>Writes one error to standard error and returns the exit code.</summary>
    public int Fail(string? error, int exitCode = ExitCode.Failure)
    {
        Environment.Error.WriteLine($"error: {error}");
        return exitCode;
    }

    /// <summary>Writes all collected errors to standard error and returns the exit code.</summary>
    public int ReportErrors(int exitCode = ExitCode.Usage)
    {
        Environment.Error.Write(string.Concat(Errors.Errors.Select(error => $"error: {error}\n")));
        Environment.Error.Write(exitCode == ExitCode.Usage ? "Run 'etcd-probe-exporter --help' for usage.\n" : "");
        return exitCode;
    }

    public void Warn(params IEnumerable<string> warnings) =>
        Environment.Error.Write(string.Concat(warnings.Select(warning => $"warning: {warning}\n")));

    /// <summary>Loads the configuration, adds the endpoints from SRV discovery, and runs the hosted command.</summary>
    public async Task<int> RunHostedAsync(HostedCommand command, CancellationToken cancellationToken)
    {
        var loader = Loader;
        var discovery = new SrvDiscovery(Environment.ResolveSrv);
        var loaded = loader.Load();
        if (Validate(loaded) is null)
        {
            return ReportErrors();
        }

        loaded = await discovery.AddEndpointsAsync(loaded, cancellationToken);
        if (Validate(loaded) is not { } configuration)
        {
            return ReportErrors(ExitCode.Failure); // This is not a usage error, because DNS may work on the next start.
        }

        var resources = new ResourceValidator(Environment.OpenFileLimit, configuration.Journal);
        if (resources.Validate(configuration) is { } error)
        {
            return Fail(error, ExitCode.Usage);
        }

        var initial = new LoadedConfiguration(configuration, ReloadAsync, loaded.Warnings, loaded.CredentialErrors);
        return await command(initial, Environment, cancellationToken);

        async Task<ConfigurationResult> ReloadAsync() =>
            resources.ValidateReload(await discovery.AddEndpointsAsync(loader.Reload(), cancellationToken));
    }
}

/// <summary>Implements a subcommand that needs the host. The host is in a higher layer, so it passes its implementation in.</summary>
internal delegate Task<int> HostedCommand(LoadedConfiguration loaded, CliEnvironment environment, CancellationToken cancellationToken);

/// <summary>
/// Holds the initial configuration and a callback that reloads it with the same flags and environment variables. The callback is used for
/// SIGHUP and POST /-/reload.
/// </summary>
internal sealed record LoadedConfiguration(
    ExporterConfiguration Configuration,
    Func<Task<ConfigurationResult>> Reload,
    IReadOnlyList<string> Warnings,
    IReadOnlyDictionary<string, IReadOnlyList<ConfigurationError>> CredentialErrors)
{
    /// <summary>The credentials from the command line, for <c>check</c> only. See <see cref="AuthSettings.FromFlags"/>.</summary>
    public AuthConfiguration? CommandLineUser { get; init; }
}
