using System.CommandLine;
using EtcdProbeExporter.Configuration.Settings;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Cli;

/// <summary>
/// Splits a command line into a subcommand and flags. Values remain strings and are validated by their consumers, so that an invalid value
/// is reported together with all other errors. Help and version are ordinary switches, because the exporter prints their output itself.
/// Invalid input never causes an exception.
/// </summary>
internal sealed class ParsedCommandLine
{
    /// <summary>The flag that other exporters use for validation. It is an alias for the check-config subcommand.</summary>
    private const string ConfigCheckFlag = "--config.check";

    private static readonly Setting[] CatalogFlags = [.. SettingCatalog.All.Where(setting => setting.Flag is not null)];
    private static readonly Setting[] AllFlags = [.. CatalogFlags.Union(CliCommand.All.SelectMany(subcommand => subcommand.Flags))];

    private readonly Dictionary<Setting, Option> _options = AllFlags.ToDictionary(setting => setting, CreateOption);
    private readonly List<string> _args;
    private readonly ParseResult _parsed;

    public ParsedCommandLine(IEnumerable<string> args)
    {
        Root.Options.Clear();
        Root.Directives.Clear();
        Option[] switches = [new Option<bool>(ConfigCheckFlag), new Option<bool>("--help", "-h"), new Option<bool>("--version")];
        foreach (var option in CatalogFlags.Where(setting => !setting.IsCheckOnly).Select(setting => _options[setting]).Concat(switches))
        {
            option.Recursive = true;
            Root.Add(option);
        }

        foreach (var subcommand in CliCommand.All)
        {
            Command command = subcommand.HasPositionalArgument
                ? new(subcommand.Name) { new Argument<string>("word") { Arity = ArgumentArity.ZeroOrOne } }
                : new(subcommand.Name);
            subcommand.Flags.Select(flag => _options[flag]).ToList().ForEach(command.Add);
            Root.Add(command);
        }

        // Response files are disabled, because a password can start with "@".
        _args = NormalizeArguments(args);
        _parsed = Root.Parse(_args, new ParserConfiguration { ResponseFileTokenReplacer = null, EnablePosixBundling = false });
    }

    public RootCommand Root { get; } = [];

    public CliCommand? ExplicitSubcommand =>
        CliCommand.All.FirstOrDefault(subcommand => subcommand.Name == _parsed.CommandResult.Command.Name);

    /// <summary>The subcommand to run, which is <c>run</c> by default.</summary>
    public CliCommand Subcommand =>
        HasSwitch(ConfigCheckFlag) ? CliCommand.GetByName("check-config") : ExplicitSubcommand ?? CliCommand.All[0];

    /// <summary>The positional argument, or null if there is none. See <see cref="CliCommand.HasPositionalArgument"/>.</summary>
    public string? PositionalArgument =>
        _parsed.GetResult("word") is { Tokens: [var token, ..] } ? FlagValueCleaner.Clean(token.Value) : null;

    /// <summary>The values given for settings in the catalog, keyed by flag.</summary>
    public Dictionary<string, IReadOnlyList<string>> Flags =>
        CatalogFlags.Where(setting => GetValues(setting).Count > 0).ToDictionary(setting => setting.Flag!, GetValues);

    public bool HasSwitch(string flag) => _parsed.GetResult(Root.Options.Single(option => option.Name == flag)) is { Implicit: false };

    public IReadOnlyList<string> GetValues(Setting flag) =>
        [.. _parsed.GetResult(_options[flag])?.Tokens.Select(token => token.Value) ?? []];

    public ConfigurationErrors GetErrors() => UsageErrors.Collect(_parsed, _args);

    private static Option CreateOption(Setting setting) => setting.IsRepeatable
        ? new Option<string[]>(setting.Flag!, [.. setting.Flags.Skip(1)]) { Arity = ArgumentArity.OneOrMore }
        : new Option<string>(setting.Flag!, [.. setting.Flags.Skip(1)]);

    /// <summary>
    /// Normalizes the arguments for the parser. It strips the line endings that Windows scripts leave, gives switches an explicit value,
    /// splits an empty value into its own argument, and converts <c>help</c> and <c>version</c> to flags.
    /// </summary>
    private static List<string> NormalizeArguments(IEnumerable<string> args)
    {
        List<string> tokens =
            [.. args.Where(arg => arg is not ("\r" or "\r\n")).Select(arg => NormalizeCombinedFlag(arg.TrimEnd('\r', '\n')))];
        if (tokens is ["help" or "version", ..])
        {
            tokens = [.. tokens.Skip(1), $"--{tokens[0]}"];
        }

        // The subcommand's own flags take precedence. The etcdctl-style --cluster is a switch, but for report and runbook it has a value.
        Setting[] flags = [.. FindSubcommand(tokens)?.Flags ?? [], .. AllFlags];
        return [.. tokens.SelectMany(argument => NormalizeArgument(argument, flags))];
    }

    /// <summary>Finds the first argument that names a subcommand and is not the value of a flag.</summary>
    private static CliCommand? FindSubcommand(List<string> tokens)
    {
        foreach (var (index, token) in tokens.Index())
        {
            var isFlagValue = index > 0 && FindFlag(AllFlags, tokens[index - 1]) is { Parser.IsSwitch: false };
            if (!isFlagValue && CliCommand.All.FirstOrDefault(command => command.Name == token) is { } subcommand)
            {
                return subcommand;
            }
        }

        return null;
    }

    private static string[] NormalizeArgument(string argument, Setting[] flags) => argument switch
    {
        // A systemd unit produces "--web.config.file=" if $FILE is empty. System.CommandLine would drop the empty value and consume the
        // next argument instead.
        [.. var flag, '='] when FindFlag(flags, flag) is not null => [flag, ""],

        // As in pflag and kingpin, a switch never consumes the next argument. Its value can be set only as in --switch=false.
        _ when FindFlag(flags, argument) is { Parser.IsSwitch: true } => [$"{argument}=true"],
        _ => [argument],
    };

    // In a Kubernetes manifest, "- --endpoints https://etcd:2379" is one argument. It is safe to split, because no flag name contains a
    // space.
    private static string NormalizeCombinedFlag(string arg) =>
        arg.Split(' ', 2) is [var flag, var value] && CatalogFlags.Any(setting => setting.Flag == flag)
            ? $"{flag}={value.TrimStart()}" : arg;

    private static Setting? FindFlag(Setting[] flags, string argument) => Array.Find(flags, setting => setting.Flags.Contains(argument));
}
