using System.CommandLine;
using System.CommandLine.Parsing;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Configuration.Settings;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Cli;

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
            var previous = i > 0 ? args[i - 1] : "";
            errors.Add(isFlag ? CreateUnknownFlagError(GetFlagName(args[i]), result) : CreateUnknownArgumentError(args[i], previous));
            var mayTakeValue = isFlag || GetArgumentHint(args[i]) is not null;
            var isValueNext = i + 1 < args.Count && !args[i + 1].StartsWith('-');
            if (mayTakeValue && isValueNext && unmatched.Remove(args[i + 1]))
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
        if (GetArgumentHint(argument) is { } hint)
        {
            return new(QuotedText.Quote(GetFlagName(argument)), null, $"unknown subcommand; {hint}");
        }

        if (previous.StartsWith('-'))
        {
            return new(previous.Split('=')[0], null, "unexpected argument after the value; quote values that contain spaces");
        }

        if (LooksLikeEndpoints(argument))
        {
            return new(QuotedText.Quote(argument), null, $"unexpected argument; did you mean --endpoints {argument}?");
        }

        var known = CliCommand.All.Select(subcommand => subcommand.Name).ToList();
        var nearest = NameSuggester.Suggest(argument, known);
        var suggestion = nearest is null ? $"expected one of {string.Join(", ", known)}" : $"did you mean {nearest}?";
        return new(QuotedText.Quote(argument), null, $"unknown subcommand; {suggestion}");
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
