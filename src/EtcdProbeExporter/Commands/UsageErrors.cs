using System.CommandLine;
using System.CommandLine.Parsing;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Commands;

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
            errors.Refuse(new Origin(option.Option.Name), option.Tokens.Count == 0 ? "the value is missing" : "given more than once");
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
        var (key, message) = HintOfWord(word) is { } instead ? (QuotedText.Of(NameIn(word)), $"unknown command; {instead}")
            : before.StartsWith('-') ? (before.Split('=')[0], "unexpected word after its value; quote a value that contains spaces")
            : LooksLikeEndpoints(word) ? (QuotedText.Of(word), $"unexpected word; endpoints are given with --endpoints {word}")
            : NearestName.Find(word, known) is { } nearest ? (QuotedText.Of(word), $"unknown command; did you mean {nearest}?")
            : (QuotedText.Of(word), $"unknown command; known are {string.Join(", ", known)}");
        return new(key, null, message);
    }

    // No user information, which could hold a password, and at least a port or a scheme: anything else may be a misspelt command.
    private static bool LooksLikeEndpoints(string word) =>
        !word.Contains('@') && word.Split(',').All(part => part.Contains(':') && EndpointAddress.Parse(part, false).Objection is null);

    /// <summary>What to call instead of a word that people bring along from elsewhere; null: no such word is known.</summary>
    private static string? HintOfWord(string word) => word switch
    {
        "endpoint" or "member" or "alarm" =>
            "that is etcdctl's; here the command check shows health, status, members and alarms: etcd-probe-exporter check",
        // Text processors make one dash of two hyphens.
        ['\u2013' or '\u2014' or '\u2212', ..] => "a flag begins with two hyphens (--), and this is a dash",
        _ => null,
    };

    /// <summary>The same of a flag of etcdctl, or of other exporters.</summary>
    private static string? HintOfFlag(string flag) => flag switch
    {
        "--config" or "--config-file" or "-c" or "-f" => "did you mean --config.file?",
        "--interval" => "did you mean --probe.interval?",
        "--port" or "--listen" or "-p" => "did you mean --web.listen-address?",
        "--verbose" or "-v" => "here --log.level debug, or --version",
        _ => EtcdctlVariables.Hint(flag),
    };
}
