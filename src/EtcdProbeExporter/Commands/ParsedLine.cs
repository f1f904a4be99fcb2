using System.CommandLine;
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
