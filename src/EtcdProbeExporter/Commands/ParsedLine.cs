using System.CommandLine;
using System.CommandLine.Parsing;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Commands;

/// <summary>
/// A command line, split into verb and flags. Values stay text: who reads them judges them, so that a bad value is reported beside all
/// other errors. Help and version are plain switches for the same reason: what they print is ours. Never throws, whatever is wrong.
/// </summary>
internal sealed class ParsedLine
{
    /// <summary>Other exporters' word for the verb check-config.</summary>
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

        // Response files are off: a password may start with "@".
        _words = Complete(args);
        _parsed = Root.Parse(_words, new ParserConfiguration { ResponseFileTokenReplacer = null, EnablePosixBundling = false });
    }

    public RootCommand Root { get; } = [];

    public Verb? NamedVerb => Verb.All.FirstOrDefault(verb => verb.Name == _parsed.CommandResult.Command.Name);

    /// <summary>What is to be done.</summary>
    public Verb Verb => Has(ConfigCheck) ? Verb.Named("check-config") : NamedVerb ?? Verb.All[0];

    /// <summary>See <see cref="Verb.TakesWord"/>.</summary>
    public string? Word => _parsed.GetResult("word") is { Tokens: [var token, ..] } ? TypedText.Of(token.Value) : null;

    /// <summary>What was given of the table of settings, by flag.</summary>
    public Dictionary<string, IReadOnlyList<string>> Flags =>
        OfTheTable.Where(setting => Texts(setting).Count > 0).ToDictionary(setting => setting.Flag!, Texts);

    public bool Has(string flag) => _parsed.GetResult(Root.Options.Single(option => option.Name == flag)) is { Implicit: false };

    public IReadOnlyList<string> Texts(Setting flag) => [.. _parsed.GetResult(_options[flag])?.Tokens.Select(token => token.Value) ?? []];

    public ConfigurationErrors Errors() => UsageErrors.Of(_parsed, _words);

    private static Option OptionOf(Setting setting) => setting.IsRepeatable
        ? new Option<string[]>(setting.Flag!, [.. setting.Flags.Skip(1)]) { Arity = ArgumentArity.OneOrMore }
        : new Option<string>(setting.Flag!, [.. setting.Flags.Skip(1)]);

    /// <summary>
    /// As the parser understands it: without the line ends that a script from Windows leaves, switches with their value, an empty value as
    /// a word of its own, and the words <c>help</c> and <c>version</c> as flags.
    /// </summary>
    private static List<string> Complete(IEnumerable<string> args)
    {
        List<string> words = [.. args.Where(arg => arg is not ("\r" or "\r\n")).Select(arg => TwoInOne(arg.TrimEnd('\r', '\n')))];
        if (words is ["help" or "version", ..])
        {
            words = [.. words.Skip(1), $"--{words[0]}"];
        }

        // The verb's own flags come first: the --cluster of etcdctl is a switch, that of report and runbook has a value.
        var verb = words.Where((_, i) => i == 0 || Find(Known, words[i - 1]) is not { Form.IsSwitch: false })
            .SelectMany(word => Verb.All.Where(verb => verb.Name == word)).FirstOrDefault();
        return [.. words.SelectMany(word => Complete(word, [.. verb?.Flags ?? [], .. Known]))];
    }

    private static string[] Complete(string word, Setting[] flags) => word switch
    {
        // "--web.config.file=$FILE" in a unit whose variable is empty. The library drops the empty value, and takes the next word for it.
        [.. var flag, '='] when Find(flags, flag) is not null => [flag, ""],

        // pflag and kingpin never take the next word as the value of a switch; only --switch=false has one.
        _ when Find(flags, word) is { Form.IsSwitch: true } => [$"{word}=true"],
        _ => [word],
    };

    // "- --endpoints https://etcd:2379" in a manifest is one argument, and no flag has a blank in its name.
    private static string TwoInOne(string arg) =>
        arg.Split(' ', 2) is [var flag, var value] && OfTheTable.Any(setting => setting.Flag == flag) ? $"{flag}={value.TrimStart()}" : arg;

    private static Setting? Find(Setting[] flags, string word) => Array.Find(flags, setting => setting.Flags.Contains(word));
}

/// <summary>
/// What is wrong with the form of a command line, in our words: one line each, naming flag and, where it holds no secret, the
/// value.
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
                i++; // its value, or the second word of "endpoint health"
            }
        }

        foreach (var option in result.Errors.Select(error => error.SymbolResult)
            .Select(symbol => symbol is ArgumentResult ? symbol.Parent : symbol).OfType<OptionResult>())
        {
            errors.Refuse(new Origin(option.Option.Name), option.Tokens.Count == 0 ? "missing value" : "specified more than once");
        }

        return errors;
    }

    // The value is not repeated: the flag may be a misspelt --password.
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

    // No user information, which could hold a password, and at least a port or a scheme: anything else may be a misspelt command.
    private static bool LooksLikeEndpoints(string word) =>
        !word.Contains('@') && word.Split(',').All(part => part.Contains(':') && EndpointAddress.Parse(part, false).Objection is null);

    /// <summary>What to call instead of a word that people bring along from elsewhere; null: no such word is known.</summary>
    private static string? HintOfWord(string word) => word switch
    {
        "endpoint" or "member" or "alarm" =>
            "use 'etcd-probe-exporter check' to show health, status, members and alarms, or run this command with etcdctl",
        // Text processors make one dash of two hyphens.
        ['\u2013' or '\u2014' or '\u2212', ..] => "this argument starts with a Unicode dash, but flags start with two hyphens (--)",
        _ => null,
    };

    /// <summary>The same of a flag of etcdctl, or of other exporters.</summary>
    private static string? HintOfFlag(string flag) => flag switch
    {
        "--config" or "--config-file" or "-c" or "-f" => "did you mean --config.file?",
        "--interval" => "did you mean --probe.interval?",
        "--port" or "--listen" or "-p" => "did you mean --web.listen-address?",
        "--verbose" or "-v" => "did you mean --log.level debug or --version?",
        _ => EtcdctlVariables.Hint(flag),
    };
}
