using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Commands;

/// <summary>What a verb is given: its command line, the outside world, and what the verbs <c>run</c> and <c>check</c> do.</summary>
internal sealed record CommandCall(ParsedLine Line, CliEnvironment Environment, HostedVerb Serve, HostedVerb Check)
{
    /// <summary>What is wrong with it. Where there is anything, nothing is done.</summary>
    public ConfigurationErrors Errors { get; } = Line.Errors();

    /// <summary>The settings in it, by flag.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> Flags { get; init; } = Line.Flags;

    public ConfigurationLoader Loader =>
        new(Flags, Environment.Variable, Environment.ReadFile) { VariableNames = Environment.VariableNames };

    public NamedFiles Files => new(Environment.ReadFile, Errors);

    /// <summary>Empty where it is not given.</summary>
    public Written Given(Setting flag) => new(Line.Texts(flag) is [.., var last] ? TypedText.Of(last) : "", new Origin(flag.Name));

    /// <summary>The default of its type where it is not given, is empty or, with an error, cannot be read.</summary>
    public T Read<T>(VerbFlag<T> flag) => flag.Form.Read(Given(flag) is { IsNone: false } given ? given : null, default!, Errors);

    /// <summary>Null: it is refused, or the command line is.</summary>
    public ExporterConfiguration? Accept(ConfigurationResult loaded)
    {
        Errors.Refuse(loaded.Errors);
        return Errors.HasErrors ? null : loaded.Configuration;
    }

    /// <summary>Prints what was asked for. This and the next two return the exit code.</summary>
    public int Answer(string? text, int exitCode = ExitCode.Success)
    {
        Environment.Output.Write(text);
        return exitCode;
    }

    public int Fail(string? error, int exitCode = ExitCode.Failure)
    {
        Environment.Error.WriteLine($"error: {error}");
        return exitCode;
    }

    public int Refuse(int exitCode = ExitCode.Usage)
    {
        Environment.Error.Write(string.Concat(Errors.Errors.Select(error => $"error: {error}\n")));
        Environment.Error.Write(exitCode == ExitCode.Usage ? "Run 'etcd-probe-exporter --help' for usage.\n" : "");
        return exitCode;
    }

    public void Warn(params IEnumerable<string> warnings) =>
        Environment.Error.Write(string.Concat(warnings.Select(warning => $"warning: {warning}\n")));

    /// <summary>Loads the configuration with the endpoints that DNS names, and hands it to what probes.</summary>
    public async Task<int> ProbeAsync(HostedVerb probe, CancellationToken cancellationToken)
    {
        var (loader, records) = (Loader, new SrvEndpoints(Environment.Services));
        var loaded = loader.Load();
        if (Accept(loaded) is null)
        {
            return Refuse();
        }

        loaded = await records.AddAsync(loaded, cancellationToken);
        if (Accept(loaded) is not { } configuration)
        {
            return Refuse(ExitCode.Failure); // and not Usage: another start may find the name servers well
        }

        var objection = OpenFiles.Objection(Environment.OpenFileLimit, configuration.Clusters.Sum(cluster => cluster.Endpoints.Count));
        var start = new LoadedConfiguration(configuration, () => records.AddAsync(loader.LoadAgain(), cancellationToken), loaded.Warnings);
        return objection is null ? await probe(start, Environment, cancellationToken) : Fail(objection, ExitCode.Usage);
    }
}

/// <summary>What a verb does that needs the host, which stands above this room and hands it in.</summary>
internal delegate Task<int> HostedVerb(LoadedConfiguration loaded, CliEnvironment environment, CancellationToken cancellationToken);

/// <summary>
/// The configuration to start with, and the way to read it again with the same flags and variables (SIGHUP, POST /-/reload).
/// </summary>
internal sealed record LoadedConfiguration(
    ExporterConfiguration Configuration, Func<Task<ConfigurationResult>> Reload, IReadOnlyList<string> Warnings)
{
    /// <summary>See <see cref="AuthSettings.Typed"/>; of <c>check</c> only.</summary>
    public AuthConfiguration? TypedUser { get; init; }
}
