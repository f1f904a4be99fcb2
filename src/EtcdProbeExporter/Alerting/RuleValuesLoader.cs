using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Alerting;

/// <summary>
/// Builds the effective rule settings from a profile, the <c>--values</c> file and the <c>--set</c> flags, in increasing order of
/// precedence. All errors are reported together.
/// </summary>
internal static class RuleValuesLoader
{
    private const string ProfileKey = "profile";

    private const string ElectionTimeoutKey = "election_timeout";

    /// <summary>The presets for <c>--profile</c>. Each entry uses the syntax of <c>--set</c>.</summary>
    public static IReadOnlyDictionary<string, string[]> Profiles { get; } = new Dictionary<string, string[]>
    {
        ["default"] = [],

        // This profile is for cloud network disks with vendor-tuned timings. OpenShift's "Slower" hardware speed sets a 500 ms heartbeat
        // interval and a 2.5 s election timeout. Thresholds that grow with the election timeout adjust automatically.
        ["slow-disk"] =
        [
            "election_timeout=2s500ms", "EtcdWalFsyncSlow.ticket=100ms", "EtcdWalFsyncSlow.page=1s250ms",
            "EtcdBackendCommitSlow.ticket=100ms", "EtcdProbeSlowWrites.slow=250ms",
        ],
    };

    public static string? ValidateProfile(string name) =>
        Profiles.ContainsKey(name) ? null : $"unknown profile; expected one of {string.Join(", ", Profiles.Keys)}";

    /// <param name="sets">The values of --set.</param>
    /// <param name="profile">The value of --profile, or null to use the profile named in the file.</param>
    /// <param name="file">The name and contents of the --values file, or null if there is none.</param>
    /// <param name="errors">Receives any errors. The result is not valid if an error is added.</param>
    /// <param name="electionTimeout">The default of election_timeout, unless the profile assumes a longer one.</param>
    /// <param name="inherited">The values that apply wherever the other arguments state none.</param>
    public static RuleValues Load(
        IReadOnlyList<string> sets, string? profile, (string Name, string Text)? file, ConfigurationErrors errors,
        TimeSpan? electionTimeout = null, RuleValues? inherited = null)
    {
        var fileEntries = file is var (name, text) ? ParseFile(text, name, errors) : [];
        List<(string Key, RawSetting Value)> entries =
            [.. ExpandAlertKeys([.. fileEntries]), .. ExpandAlertKeys([.. ParseSetFlags(sets, errors)])];
        var profileName = profile is not null ? new RawSetting(profile, new SettingOrigin("--profile"))
            : entries.LastOrDefault(entry => entry.Key == ProfileKey).Value;
        if (profileName is not null)
        {
            errors.Add(profileName, ValidateProfile(profileName.Text));
        }

        var effectiveProfile = profileName?.Text ?? inherited?.Profile;
        var accepted = ParseSetFlags(Profiles.GetValueOrDefault(effectiveProfile ?? "", []), errors).ToDictionary();
        if (inherited is not null)
        {
            IEnumerable<(string Key, RawSetting Value)> inheritedEntries = inherited.Overrides
                .Where(pair => inherited.IsSetByUser(pair.Key) && !IsStated(pair.Key))
                .Select(pair => (pair.Key, new RawSetting(pair.Value, new SettingOrigin(pair.Key))));

            // Sorting gives clusters with the same labels the same rule. The sort is stable, so the last value of a key still wins.
            entries = [.. inheritedEntries.Concat(entries).OrderBy(entry => entry.Key, StringComparer.Ordinal)];
        }

        var assumedTimeout = PrometheusDuration.Parse(accepted.GetValueOrDefault(ElectionTimeoutKey)?.Text ?? "0s").Value;
        if (electionTimeout is { } timeout && timeout > assumedTimeout)
        {
            accepted[ElectionTimeoutKey] = new RawSetting(PrometheusDuration.Format(timeout), new SettingOrigin(ElectionTimeoutKey));
        }

        foreach (var (key, value) in entries.Where(entry => entry.Key != ProfileKey))
        {
            if (ValidateEntry(key, value, errors))
            {
                accepted[key] = value;
            }
        }

        var ruleValues = new RuleValues(accepted.ToDictionary(raw => raw.Key, raw => raw.Value.Text))
        {
            Profile = effectiveProfile,
            PresetKeys = [.. accepted.Keys.Except(entries.Select(entry => entry.Key))],
        };
        ValidateOrder(ruleValues, accepted, errors);
        return ruleValues;

        bool IsStated(string key) =>
            (profileName is not null && accepted.ContainsKey(key)) || (electionTimeout is not null && key == ElectionTimeoutKey);
    }

    /// <summary>Records an error for each threshold that is not below the threshold of the next severity.</summary>
    private static void ValidateOrder(RuleValues values, Dictionary<string, RawSetting> accepted, ConfigurationErrors errors)
    {
        // A cluster's short election timeout scales the critical thresholds down to the warning thresholds, which is not an error.
        var isShort = values.GetNumber(ElectionTimeoutKey) < RuleValues.Default.GetNumber(ElectionTimeoutKey);
        if (isShort && !values.IsSetByUser(ElectionTimeoutKey))
        {
            values = values with { Overrides = values.Overrides.Where(pair => pair.Key != ElectionTimeoutKey).ToDictionary() };
        }

        foreach (var setting in RuleSettings.All.Where(setting => setting.LessThanKey is not null))
        {
            var bound = RuleSettings.Get(setting.LessThanKey!);
            if (values.GetNumber(setting) >= values.GetNumber(bound))
            {
                var raw = accepted.GetValueOrDefault(setting.Key) ?? new RawSetting(values.Format(setting), new SettingOrigin(setting.Key));
                errors.Add(raw, $"must be less than {bound.Key} ({values.Format(bound)})");
            }
        }
    }

    /// <summary>Applies ALERT.enabled and ALERT.severity to each rule of that name, unless the same entries have that rule's own key.</summary>
    private static IEnumerable<(string Key, RawSetting Value)> ExpandAlertKeys(List<(string Key, RawSetting Value)> entries)
    {
        foreach (var (key, value) in entries)
        {
            var settings = AlertCatalog.All.Where(alert => key == $"{alert.Name}.enabled").Select(alert => alert.EnabledSetting)
                .Concat(AlertCatalog.All.Where(alert => key == $"{alert.Name}.severity").Select(alert => alert.SeveritySetting))
                .ToList();

            // An invalid value is reported once.
            if (settings.Count == 0 || settings[0].Validate(value.Text) is not null)
            {
                yield return (settings.FirstOrDefault()?.Key ?? key, value);
                continue;
            }

            foreach (var setting in settings.Where(setting => setting.Key == key || !entries.Exists(entry => entry.Key == setting.Key)))
            {
                yield return (setting.Key, value);
            }
        }
    }

    /// <summary>Returns whether the key is known and its value is valid. If not, an error is recorded.</summary>
    private static bool ValidateEntry(string key, RawSetting value, ConfigurationErrors errors)
    {
        var isLabel = key.StartsWith(RuleValues.LabelPrefix, StringComparison.Ordinal);
        var settingKey = isLabel ? RuleValues.CustomLabelKey : key;
        if (AlertCatalog.Settings.FirstOrDefault(known => known.Key == settingKey) is not { } setting)
        {
            errors.Add(value.Origin, $"unknown key; {GetKeyHint(key)}");
            return false;
        }

        var nameError = isLabel ? RuleValueParser.ValidateLabelName(key[RuleValues.LabelPrefix.Length..]) : null;
        var error = nameError ?? setting.Validate(value.Text);
        errors.Add(value, error);
        return error is null;
    }

    // If the alert exists, its own keys are better suggestions than the closest match among all keys.
    private static string GetKeyHint(string key)
    {
        var alert = key[..(key.IndexOf('.', StringComparison.Ordinal) + 1)];
        var allKeys = AlertCatalog.Settings.Select(setting => setting.Key).ToList();
        var alertKeys = allKeys.FindAll(known => alert.Length > 0 && known.StartsWith(alert, StringComparison.Ordinal));
        if (alertKeys.Count > 0)
        {
            var suffix = NameSuggester.Suggest(key[alert.Length..], alertKeys.Select(known => known[alert.Length..]));
            return suffix is null ? $"expected one of {string.Join(", ", alertKeys)}" : $"did you mean {alert}{suffix}?";
        }

        var nearest = NameSuggester.Suggest(key, allKeys);
        return nearest is null ? "run 'etcd-probe-exporter rules --help' to list all keys" : $"did you mean {nearest}?";
    }

    /// <summary>Reads the values in a YAML file. Keys can be dotted, as in <c>EtcdWalFsyncSlow.page: 1s</c>, or nested.</summary>
    private static IEnumerable<(string Key, RawSetting Value)> ParseFile(string text, string file, ConfigurationErrors errors) =>
        new YamlFile(file, ["*", "*.*", "*.*.*"], errors).Read(text).Scalars.Select(pair => (pair.Key, pair.Value));

    private static IEnumerable<(string Key, RawSetting Value)> ParseSetFlags(IEnumerable<string> sets, ConfigurationErrors errors)
    {
        foreach (var set in sets)
        {
            if (set.Split('=', 2) is [{ Length: > 0 } key, var value])
            {
                yield return (key, new RawSetting(value, new SettingOrigin($"--set {key}")));
            }
            else
            {
                errors.Add(new ConfigurationError("--set", set, "expected KEY=VALUE, such as EtcdWalFsyncSlow.page=1s"));
            }
        }
    }
}
