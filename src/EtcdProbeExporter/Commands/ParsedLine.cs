using System.CommandLine;
using System.CommandLine.Parsing;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Commands;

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
        var subcommand = tokens.Where((_, i) => i == 0 || FindFlag(AllFlags, tokens[i - 1]) is not { Parser.IsSwitch: false })
            .SelectMany(argument => CliCommand.All.Where(subcommand => subcommand.Name == argument)).FirstOrDefault();
        return [.. tokens.SelectMany(argument => NormalizeArgument(argument, [.. subcommand?.Flags ?? [], .. AllFlags]))];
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

/// <summary>
/// Converts parser errors to one-line messages. Each message names the flag, and includes the value only if it cannot be a secret.
/// </summary>
internal static class UsageErrors
{
    public static ConfigurationErrors Collect(ParseResult result, IReadOnlyList<string> args)
    {
        var errors = new ConfigurationErrors();
        var unmatched = new List<string>(result.UnmatchedTokens);
        for (var i = 0; i < args.Count; i++)
        {
            if (!unmatched.Remove(args[i]))
            {
                continue;
            }

            var isFlag = args[i].StartsWith('-');
            errors.Add(isFlag ? CreateUnknownFlagError(GetFlagName(args[i]), result)
                : CreateUnknownArgumentError(args[i], previous: i > 0 ? args[i - 1] : ""));
            if ((isFlag || GetArgumentHint(args[i]) is not null)
                && i + 1 < args.Count && !args[i + 1].StartsWith('-') && unmatched.Remove(args[i + 1]))
            {
                i++; // Skip the flag's value, or the second word of "endpoint health".
            }
        }

        foreach (var option in result.Errors.Select(error => error.SymbolResult)
            .Select(symbol => symbol is ArgumentResult ? symbol.Parent : symbol).OfType<OptionResult>())
        {
            errors.Add(new SettingOrigin(option.Option.Name), option.Tokens.Count == 0 ? "missing value" : "specified more than once");
        }

        return errors;
    }

    // The value is omitted, because the flag may be a misspelled --password.
    private static string GetFlagName(string arg) => arg.Split('=', ' ')[0];

    private static ConfigurationError CreateUnknownFlagError(string name, ParseResult result)
    {
        var known = result.RootCommandResult.Command.Options.Concat(result.CommandResult.Command.Options);
        var nearest = NameSuggester.Suggest(name, known.Select(option => option.Name));
        var hint = GetFlagHint(name) ?? (nearest is null || nearest == name ? null : $"did you mean {nearest}?");
        return new(name, null, hint is null ? "unknown flag" : $"unknown flag; {hint}");
    }

    private static ConfigurationError CreateUnknownArgumentError(string argument, string previous)
    {
        var known = CliCommand.All.Select(subcommand => subcommand.Name).ToList();
        var (key, message) = GetArgumentHint(argument) is { } hint
            ? (QuotedText.Quote(GetFlagName(argument)), $"unknown subcommand; {hint}")
            : previous.StartsWith('-') ? (previous.Split('=')[0], "unexpected argument after the value; quote values that contain spaces")
            : LooksLikeEndpoints(argument) ? (QuotedText.Quote(argument), $"unexpected argument; did you mean --endpoints {argument}?")
            : NameSuggester.Suggest(argument, known) is { } nearest
                ? (QuotedText.Quote(argument), $"unknown subcommand; did you mean {nearest}?")
            : (QuotedText.Quote(argument), $"unknown subcommand; expected one of {string.Join(", ", known)}");
        return new(key, null, message);
    }

    // Require a port or a scheme, because any other word may be a misspelled subcommand. Exclude user info, which may contain a password.
    private static bool LooksLikeEndpoints(string argument) =>
        !argument.Contains('@') && argument.Split(',').All(part => part.Contains(':') && EndpointAddress.Parse(part, false).Error is null);

    /// <summary>Returns a hint for an etcdctl subcommand or a mistyped dash, or null if there is no hint.</summary>
    private static string? GetArgumentHint(string argument) => argument switch
    {
        "endpoint" or "member" or "alarm" =>
            "use 'etcd-probe-exporter check' to show health, status, members and alarms, or run this command with etcdctl",
        // Word processors replace two hyphens with a dash.
        ['\u2013' or '\u2014' or '\u2212', ..] => "this argument starts with a Unicode dash, but flags start with two hyphens (--)",
        _ => null,
    };

    /// <summary>Returns a hint for a flag from etcdctl or another exporter, or null if there is no hint.</summary>
    private static string? GetFlagHint(string flag) => flag switch
    {
        "--config" or "--config-file" or "-c" or "-f" => "did you mean --config.file?",
        "--interval" => "did you mean --probe.interval?",
        "--port" or "--listen" or "-p" => "did you mean --web.listen-address?",
        "--verbose" or "-v" => "did you mean --log.level debug or --version?",
        _ => EtcdctlVariables.GetHint(flag),
    };
}
