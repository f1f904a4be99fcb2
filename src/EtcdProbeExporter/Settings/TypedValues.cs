namespace EtcdProbeExporter.Settings;

/// <summary>Reads the values of flags and environment variables into a flat map.</summary>
internal static class CommandLineSettings
{
    /// <summary>The character that the runtime substitutes for invalid UTF-8 in arguments and environment variables.</summary>
    private const char ReplacementCharacter = '\ufffd';

    public static RawSettings Read(
        IReadOnlyList<Setting> settings,
        IReadOnlyDictionary<string, IReadOnlyList<string>> flags,
        Func<string, string?> getVariable,
        ConfigurationErrors errors)
    {
        var commandLine = new RawSettings();
        foreach (var setting in settings)
        {
            foreach (var (index, input) in GetValues(setting, flags, getVariable).Index())
            {
                if (input.Text.Contains(ReplacementCharacter))
                {
                    errors.Add(
                        input.Origin, "the value is not valid UTF-8; convert it to UTF-8 or set it in the configuration file");
                    continue;
                }

                var hasPassword = setting.Parser.IsSecret || (setting == AuthSettings.Username && input.Text.Contains(':'));
                var text = hasPassword ? CleanPassword(input, errors) : FlagValueCleaner.Clean(input.Text);
                commandLine.Add(setting.IsRepeatable ? $"{setting.Name}[{index}]" : setting.Name, new RawSetting(text, input.Origin));
            }
        }

        AuthSettings.SplitUser(commandLine.DiscardInvalid(settings, errors));
        return commandLine;
    }

    /// <summary>
    /// Gets a setting's values from its flag, or else from an environment variable. An empty variable counts as unset (etcd,
    /// pkg/flags/flag.go: SetPflagsFromEnv).
    /// </summary>
    public static IEnumerable<RawSetting> GetValues(
        Setting setting, IReadOnlyDictionary<string, IReadOnlyList<string>> flags, Func<string, string?> getVariable) =>
        setting.Flag is { } flag && flags.TryGetValue(flag, out var texts)
            ? texts.Select(text => new RawSetting(text, new SettingOrigin(flag)))
            : setting.Variables.Select(name => new RawSetting(getVariable(name) ?? "", new SettingOrigin(name)))
                .Where(value => !value.IsEmptyFlag).Take(1);

    /// <summary>Removes trailing line breaks from a password but keeps its spaces. Surrounding quotes are removed with a warning.</summary>
    private static string CleanPassword(RawSetting input, ConfigurationErrors errors)
    {
        var unquoted = FlagValueCleaner.Unquote(input.Text.Trim());
        if (unquoted is not null)
        {
            errors.AddWarning(input.Origin,
                "the surrounding quotes were removed; if they are part of the password, use auth.password_file, which is read verbatim");
        }

        return unquoted ?? input.Text.TrimEnd('\r', '\n');
    }
}

/// <summary>
/// Removes quoting and line-ending artifacts from the value of a flag or an environment variable. docker run --env-file and the argument
/// lists in manifests keep quotes that a shell would remove, and files from Windows leave a carriage return.
/// </summary>
internal static class FlagValueCleaner
{
    // Typographic quotes come from instructions that were copied from a word processor.
    private static readonly string[] QuotePairs = ["\"\"", "''", "\u201c\u201d", "\u201e\u201c", "\u2018\u2019"];

    public static bool IsQuote(char c) => QuotePairs.Any(pair => pair.Contains(c, StringComparison.Ordinal));

    /// <summary>Removes surrounding whitespace and one pair of enclosing quotes.</summary>
    public static string Clean(string text) => Unquote(text.Trim()) ?? text.Trim();

    /// <summary>Returns a warning if a password has quotes or whitespace that are likely unintended, or null otherwise.</summary>
    public static string? GetPasswordWarning(string password) =>
        password.Length > 1 && QuotePairs.Any(pair => password[0] == pair[0] && password[^1] == pair[1])
            ? "begins and ends with a quote; the quotes are treated as part of the password"
        : password.Length > 0 && (char.IsWhiteSpace(password[0]) || char.IsWhiteSpace(password[^1]))
            ? "begins or ends with whitespace, which is treated as part of the password"
        : null;

    /// <summary>Returns the text inside one pair of enclosing quotes, or null if there is no such pair, as in <c>"a" "b"</c>.</summary>
    public static string? Unquote(string text) =>
        text.Length > 1 && QuotePairs.FirstOrDefault(pair => text[0] == pair[0] && text[^1] == pair[1]) is { } quotes
        && text.AsSpan(1, text.Length - 2).IndexOfAny(quotes) < 0
            ? text[1..^1]
            : null;
}
