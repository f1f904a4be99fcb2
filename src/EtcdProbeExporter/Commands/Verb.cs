using System.CommandLine;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Commands;

/// <summary>A command of the program: its own flags, its help, and what it does.</summary>
internal abstract class Verb(string name) : Command(name)
{
    /// <summary>What its help begins with: how it is called, what it does, how it ends.</summary>
    protected abstract string Usage { get; }

    /// <summary>Beside usage the flags that it has for itself, and those of the settings that it reads.</summary>
    public virtual string Help => new HelpLines(Usage).Options("Flags:", this).Topics(Reads).ToString();

    /// <summary>Returns the exit code.</summary>
    public abstract Task<int> RunAsync(CommandCall call, CancellationToken cancellationToken);

    protected virtual bool Reads(Setting setting) => false;

    protected Option<string> AddOption(string name, string value, string help, params string[] aliases)
    {
        var option = new Option<string>(name, aliases) { HelpName = value, Description = help };
        Options.Add(option);
        return option;
    }
}

/// <summary>What a verb does that needs the host, which stands above this room and hands it in.</summary>
internal delegate Task<int> HostedVerb(LoadedConfiguration loaded, CliEnvironment environment, CancellationToken cancellationToken);

/// <summary>One command line, taken apart: what the parser found, and the settings in it by flag.</summary>
internal sealed record CommandCall(
    ParseResult Parsed, IReadOnlyDictionary<string, IReadOnlyList<string>> Flags, CliEnvironment Environment)
{
    /// <summary>What is wrong with it. Where there is anything, nothing is done.</summary>
    public ConfigurationErrors Errors { get; } = new();

    /// <summary>What the verb <c>run</c> does.</summary>
    public required HostedVerb Serve { get; init; }

    /// <summary>What the verb <c>check</c> does.</summary>
    public required HostedVerb Check { get; init; }

    public ConfigurationLoader Loader =>
        new(Flags, Environment.Variable, Environment.ReadFile) { VariableNames = Environment.VariableNames };

    /// <summary>An empty one is none. Never throws, whatever is wrong with the line.</summary>
    public string? Text(Option option) =>
        Parsed.GetResult(option) is { Tokens: [.., { Value.Length: > 0 } last] } ? TypedText.Of(last.Value) : null;

    /// <inheritdoc cref="Text(Option)"/>
    public string? Text(Argument argument) => Parsed.GetResult(argument) is { Tokens: [var token, ..] } ? TypedText.Of(token.Value) : null;

    public T Read<T>(Option option, ValueForm<T> form, T preset) =>
        form.Read(Text(option) is { } text ? new Written(text, new Origin(option.Name)) : null, preset, Errors);

    /// <summary>Says what is wrong, and returns the exit code for it.</summary>
    public async Task<int> RefuseAsync(int exitCode = ExitCode.Usage)
    {
        foreach (var error in Errors.Errors)
        {
            await Environment.Error.WriteLineAsync($"error: {error}");
        }

        await Environment.Error.WriteAsync(exitCode == ExitCode.Usage ? "See etcd-probe-exporter --help.\n" : "");
        return exitCode;
    }

    public async Task WarnAsync(IEnumerable<string> warnings)
    {
        foreach (var warning in warnings)
        {
            await Environment.Error.WriteLineAsync($"warning: {warning}");
        }
    }

    /// <summary>The configuration; null, with an exit code, when it was refused.</summary>
    public async Task<(ConfigurationResult? Loaded, int ExitCode)> LoadAsync(Func<ConfigurationResult> load)
    {
        var loaded = load();
        foreach (var error in loaded.Errors)
        {
            Errors.Refuse(error);
        }

        return Errors.HasErrors ? (null, await RefuseAsync()) : (loaded, ExitCode.Success);
    }

    /// <summary>The same for those who probe: with the endpoints that DNS names.</summary>
    public async Task<(LoadedConfiguration? Loaded, int ExitCode)> LoadEndpointsAsync(CancellationToken cancellationToken)
    {
        var loader = Loader;
        var (loaded, exitCode) = await LoadAsync(loader.Load);
        if (loaded is null)
        {
            return (null, exitCode);
        }

        var records = new SrvEndpoints(Environment.Services);
        loaded = await records.AddAsync(loaded, cancellationToken);
        if (!loaded.IsValid)
        {
            loaded.Errors.ToList().ForEach(Errors.Refuse);
            return (null, await RefuseAsync(ExitCode.Failure)); // and not Usage: another start may find the name servers well
        }

        var endpoints = loaded.Configuration.Clusters.Sum(cluster => cluster.Endpoints.Count);
        if (OpenFiles.Objection(Environment.OpenFileLimit, endpoints) is { } objection)
        {
            await Environment.Error.WriteLineAsync($"error: {objection}");
            return (null, ExitCode.Usage);
        }

        return (new LoadedConfiguration(loaded.Configuration, () => records.AddAsync(loader.LoadAgain(), cancellationToken))
        {
            Warnings = loaded.Warnings,
        }, ExitCode.Success);
    }
}

/// <summary>
/// The configuration to start with, and the way to read it again with the same flags and variables (SIGHUP, POST /-/reload).
/// </summary>
internal sealed record LoadedConfiguration(ExporterConfiguration Configuration, Func<Task<ConfigurationResult>> Reload)
{
    /// <summary>For the log: one line each, without secrets.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];
}

/// <summary>Exit codes of all verbs; scripts depend on them.</summary>
internal static class ExitCode
{
    public const int Success = 0;

    /// <summary>The process crashed, or <c>check</c> found something wrong.</summary>
    public const int Failure = 1;

    /// <summary>Wrong usage or a refused configuration.</summary>
    public const int Usage = 2;
}

/// <summary>
/// Whether the limit of open files (RLIMIT_NOFILE) is enough. Where it is not, everything fails in the strangest places, the runtime's own
/// attempt to print its error included. Pure.
/// </summary>
internal static class OpenFiles
{
    /// <summary>The runtime has some 160 open once it probes (assemblies, pipes, epoll), some scrapers and readers come on top.</summary>
    private const int OfTheProcess = 200;

    /// <summary>
    /// The connection that is probed on, a fresh one that replaces it, a name lookup, and one for the member's own metrics.
    /// </summary>
    private const int OfAnEndpoint = 4;

    /// <summary>Null: it is enough, or unknown.</summary>
    public static string? Objection(double? limit, int endpoints)
    {
        var needed = OfTheProcess + (OfAnEndpoint * endpoints);
        return limit < needed
            ? $"the limit of open files is {limit}; {endpoints} {(endpoints == 1 ? "endpoint needs" : "endpoints need")} about {needed}: "
                + "raise LimitNOFILE (systemd) or ulimit -n"
            : null;
    }
}
