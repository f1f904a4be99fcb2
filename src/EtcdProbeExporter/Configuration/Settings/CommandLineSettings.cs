using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Configuration.Settings;

/// <summary>Reads the values of flags and environment variables into a flat map.</summary>
internal static class CommandLineSettings
{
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
