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
                        given.Origin, "some letters of it are not UTF-8; write it in UTF-8, or put it into the configuration file");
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
                "the quotes around it are taken away; a password that has them stands in auth.password_file, which is taken as it is");
        }

        return inner ?? given.Text.TrimEnd('\r', '\n');
    }
}
