namespace EtcdProbeExporter.Settings;

/// <summary>What flags and variables say, as a flat map.</summary>
internal static class TypedValues
{
    /// <summary>What letters become that are not UTF-8, before this code sees them.</summary>
    private const char Lost = '\ufffd';

    public static WrittenValues Read(
        IReadOnlyList<Setting> settings,
        IReadOnlyDictionary<string, IReadOnlyList<string>> flags,
        Func<string, string?> variable,
        ConfigurationErrors errors)
    {
        var typed = new WrittenValues();
        foreach (var setting in settings)
        {
            foreach (var (index, given) in Given(setting, flags, variable).Index())
            {
                if (given.Text.Contains(Lost))
                {
                    errors.Refuse(
                        given.Origin, "the value is not valid UTF-8; convert it to UTF-8 or set it in the configuration file");
                    continue;
                }

                var hasPassword = setting.Form.IsSecret || (setting == AuthSettings.Username && given.Text.Contains(':'));
                var text = hasPassword ? Password(given, errors) : TypedText.Of(given.Text);
                typed.Add(setting.IsRepeatable ? $"{setting.Name}[{index}]" : setting.Name, new Written(text, given.Origin));
            }
        }

        AuthSettings.SplitUser(typed.Checked(settings, errors));
        return typed;
    }

    /// <summary>By its flag, or else by a variable. An empty variable is none (etcd, pkg/flags/flag.go: SetPflagsFromEnv).</summary>
    public static IEnumerable<Written> Given(
        Setting setting, IReadOnlyDictionary<string, IReadOnlyList<string>> flags, Func<string, string?> variable) =>
        setting.Flag is { } flag && flags.TryGetValue(flag, out var texts)
            ? texts.Select(text => new Written(text, new Origin(flag)))
            : setting.Variables.Select(name => new Written(variable(name) ?? "", new Origin(name))).Where(set => !set.IsNone).Take(1);

    /// <summary>Its blanks are its own, and quotes that are taken away from it are a warning.</summary>
    private static string Password(Written given, ConfigurationErrors errors)
    {
        var inner = TypedText.InQuotes(given.Text.Trim());
        if (inner is not null)
        {
            errors.Warn(given.Origin,
                "the surrounding quotes were removed; if they are part of the password, use auth.password_file, which is read verbatim");
        }

        return inner ?? given.Text.TrimEnd('\r', '\n');
    }
}

/// <summary>
/// The value of a flag or a variable without what belongs to the way in which it was written: docker run --env-file and the lists of a
/// manifest keep the quotes that a shell would take away, and a file from Windows leaves its carriage return.
/// </summary>
internal static class TypedText
{
    // Those of text processors come from instructions that were copied.
    private static readonly string[] Quotes = ["\"\"", "''", "\u201c\u201d", "\u201e\u201c", "\u2018\u2019"];

    public static bool IsQuote(char c) => Quotes.Any(pair => pair.Contains(c, StringComparison.Ordinal));

    /// <summary>Without line ends, blanks around it, and the quotes that belong together around all of it.</summary>
    public static string Of(string text) => InQuotes(text.Trim()) ?? text.Trim();

    /// <summary>What is taken as part of a password and probably is none; null: nothing.</summary>
    public static string? Oddity(string password) =>
        password.Length > 1 && Quotes.Any(pair => password[0] == pair[0] && password[^1] == pair[1])
            ? "begins and ends with a quote; the quotes are treated as part of the password"
        : password.Length > 0 && (char.IsWhiteSpace(password[0]) || char.IsWhiteSpace(password[^1]))
            ? "begins or ends with whitespace, which is treated as part of the password"
        : null;

    /// <summary>Null: there are no quotes around all of it, which <c>"a" "b"</c> has not.</summary>
    public static string? InQuotes(string text) =>
        text.Length > 1 && Quotes.FirstOrDefault(pair => text[0] == pair[0] && text[^1] == pair[1]) is { } quotes
        && text.AsSpan(1, text.Length - 2).IndexOfAny(quotes) < 0
            ? text[1..^1]
            : null;
}
