using System.CommandLine;
using System.CommandLine.Parsing;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Commands;

/// <summary>
/// Splits a command line into a subcommand and flags. Values remain strings and are validated by their consumers, so that an invalid value
/// is reported together with all other errors. Help and version are ordinary switches, because the exporter prints their output itself.
/// Invalid input never causes an exception.
/// </summary>
internal sealed class ParsedLine
{
    /// <summary>The flag that other exporters use for validation. It is an alias for the check-config subcommand.</summary>
    private const string ConfigCheck = "--config.check";

    private static readonly Setting[] OfTheTable = [.. SettingTable.All.Where(setting => setting.Flag is not null)];
    private static readonly Setting[] Known = [.. OfTheTable.Union(Verb.All.SelectMany(verb => verb.Flags))];

    private readonly Dictionary<Setting, Option> _options = Known.ToDictionary(setting => setting, OptionOf);
    private readonly List<string> _words;
    private readonly ParseResult _parsed;

    public ParsedLine(IEnumerable<string> args)
    {
        Root.Options.Clear();
        Root.Directives.Clear();
        Option[] switches = [new Option<bool>(ConfigCheck), new Option<bool>("--help", "-h"), new Option<bool>("--version")];
        foreach (var option in OfTheTable.Where(setting => !setting.IsOfCheck).Select(setting => _options[setting]).Concat(switches))
        {
            option.Recursive = true;
            Root.Add(option);
        }

        foreach (var verb in Verb.All)
        {
            Command command = verb.TakesWord ? new(verb.Name) { new Argument<string>("word") { Arity = ArgumentArity.ZeroOrOne } }
                : new(verb.Name);
            verb.Flags.Select(flag => _options[flag]).ToList().ForEach(command.Add);
            Root.Add(command);
        }

        // Response files are disabled, because a password can start with "@".
        _words = Complete(args);
        _parsed = Root.Parse(_words, new ParserConfiguration { ResponseFileTokenReplacer = null, EnablePosixBundling = false });
    }

    public RootCommand Root { get; } = [];

    public Verb? NamedVerb => Verb.All.FirstOrDefault(verb => verb.Name == _parsed.CommandResult.Command.Name);

    /// <summary>The subcommand to run, which is <c>run</c> by default.</summary>
    public Verb Verb => Has(ConfigCheck) ? Verb.Named("check-config") : NamedVerb ?? Verb.All[0];

    /// <summary>The positional argument, or null if there is none. See <see cref="Verb.TakesWord"/>.</summary>
    public string? Word => _parsed.GetResult("word") is { Tokens: [var token, ..] } ? TypedText.Of(token.Value) : null;

    /// <summary>The values given for settings in the catalog, keyed by flag.</summary>
    public Dictionary<string, IReadOnlyList<string>> Flags =>
        OfTheTable.Where(setting => Texts(setting).Count > 0).ToDictionary(setting => setting.Flag!, Texts);

    public bool Has(string flag) => _parsed.GetResult(Root.Options.Single(option => option.Name == flag)) is { Implicit: false };

    public IReadOnlyList<string> Texts(Setting flag) => [.. _parsed.GetResult(_options[flag])?.Tokens.Select(token => token.Value) ?? []];

    public ConfigurationErrors Errors() => UsageErrors.Of(_parsed, _words);

    private static Option OptionOf(Setting setting) => setting.IsRepeatable
        ? new Option<string[]>(setting.Flag!, [.. setting.Flags.Skip(1)]) { Arity = ArgumentArity.OneOrMore }
        : new Option<string>(setting.Flag!, [.. setting.Flags.Skip(1)]);

    /// <summary>
    /// Normalizes the arguments for the parser. It strips the line endings that Windows scripts leave, gives switches an explicit value,
    /// splits an empty value into its own argument, and converts <c>help</c> and <c>version</c> to flags.
    /// </summary>
    private static List<string> Complete(IEnumerable<string> args)
    {
        List<string> words = [.. args.Where(arg => arg is not ("\r" or "\r\n")).Select(arg => TwoInOne(arg.TrimEnd('\r', '\n')))];
        if (words is ["help" or "version", ..])
        {
            words = [.. words.Skip(1), $"--{words[0]}"];
        }

        // The subcommand's own flags take precedence. The etcdctl-style --cluster is a switch, but for report and runbook it has a value.
        var verb = words.Where((_, i) => i == 0 || Find(Known, words[i - 1]) is not { Form.IsSwitch: false })
            .SelectMany(word => Verb.All.Where(verb => verb.Name == word)).FirstOrDefault();
        return [.. words.SelectMany(word => Complete(word, [.. verb?.Flags ?? [], .. Known]))];
    }

    private static string[] Complete(string word, Setting[] flags) => word switch
    {
        // A systemd unit produces "--web.config.file=" if $FILE is empty. System.CommandLine would drop the empty value and consume the
        // next argument instead.
        [.. var flag, '='] when Find(flags, flag) is not null => [flag, ""],

        // As in pflag and kingpin, a switch never consumes the next argument. Its value can be set only as in --switch=false.
        _ when Find(flags, word) is { Form.IsSwitch: true } => [$"{word}=true"],
        _ => [word],
    };

    // In a Kubernetes manifest, "- --endpoints https://etcd:2379" is one argument. It is safe to split, because no flag name contains a
    // space.
    private static string TwoInOne(string arg) =>
        arg.Split(' ', 2) is [var flag, var value] && OfTheTable.Any(setting => setting.Flag == flag) ? $"{flag}={value.TrimStart()}" : arg;

    private static Setting? Find(Setting[] flags, string word) => Array.Find(flags, setting => setting.Flags.Contains(word));
}

/// <summary>
/// Converts parser errors to one-line messages. Each message names the flag, and includes the value only if it cannot be a secret.
/// </summary>
internal static class UsageErrors
{
    public static ConfigurationErrors Of(ParseResult result, IReadOnlyList<string> args)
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
            errors.Refuse(isFlag ? UnknownFlag(NameIn(args[i]), result) : UnknownWord(args[i], before: i > 0 ? args[i - 1] : ""));
            if ((isFlag || HintOfWord(args[i]) is not null)
                && i + 1 < args.Count && !args[i + 1].StartsWith('-') && unmatched.Remove(args[i + 1]))
            {
                i++; // Skip the flag's value, or the second word of "endpoint health".
            }
        }

        foreach (var option in result.Errors.Select(error => error.SymbolResult)
            .Select(symbol => symbol is ArgumentResult ? symbol.Parent : symbol).OfType<OptionResult>())
        {
            errors.Refuse(new Origin(option.Option.Name), option.Tokens.Count == 0 ? "missing value" : "specified more than once");
        }

        return errors;
    }

    // The value is omitted, because the flag may be a misspelled --password.
    private static string NameIn(string arg) => arg.Split('=', ' ')[0];

    private static ConfigurationError UnknownFlag(string name, ParseResult result)
    {
        var known = result.RootCommandResult.Command.Options.Concat(result.CommandResult.Command.Options);
        var nearest = NearestName.Find(name, known.Select(option => option.Name));
        var hint = HintOfFlag(name) ?? (nearest is null || nearest == name ? null : $"did you mean {nearest}?");
        return new(name, null, hint is null ? "unknown flag" : $"unknown flag; {hint}");
    }

    private static ConfigurationError UnknownWord(string word, string before)
    {
        var known = Verb.All.Select(verb => verb.Name).ToList();
        var (key, message) = HintOfWord(word) is { } instead ? (QuotedText.Of(NameIn(word)), $"unknown subcommand; {instead}")
            : before.StartsWith('-') ? (before.Split('=')[0], "unexpected argument after the value; quote values that contain spaces")
            : LooksLikeEndpoints(word) ? (QuotedText.Of(word), $"unexpected argument; did you mean --endpoints {word}?")
            : NearestName.Find(word, known) is { } nearest ? (QuotedText.Of(word), $"unknown subcommand; did you mean {nearest}?")
            : (QuotedText.Of(word), $"unknown subcommand; expected one of {string.Join(", ", known)}");
        return new(key, null, message);
    }

    // Require a port or a scheme, because any other word may be a misspelled subcommand. Exclude user info, which may contain a password.
    private static bool LooksLikeEndpoints(string word) =>
        !word.Contains('@') && word.Split(',').All(part => part.Contains(':') && EndpointAddress.Parse(part, false).Objection is null);

    /// <summary>Returns a hint for an etcdctl subcommand or a mistyped dash, or null if there is no hint.</summary>
    private static string? HintOfWord(string word) => word switch
    {
        "endpoint" or "member" or "alarm" =>
            "use 'etcd-probe-exporter check' to show health, status, members and alarms, or run this command with etcdctl",
        // Word processors replace two hyphens with a dash.
        ['\u2013' or '\u2014' or '\u2212', ..] => "this argument starts with a Unicode dash, but flags start with two hyphens (--)",
        _ => null,
    };

    /// <summary>Returns a hint for a flag from etcdctl or another exporter, or null if there is no hint.</summary>
    private static string? HintOfFlag(string flag) => flag switch
    {
        "--config" or "--config-file" or "-c" or "-f" => "did you mean --config.file?",
        "--interval" => "did you mean --probe.interval?",
        "--port" or "--listen" or "-p" => "did you mean --web.listen-address?",
        "--verbose" or "-v" => "did you mean --log.level debug or --version?",
        _ => EtcdctlVariables.Hint(flag),
    };
}
