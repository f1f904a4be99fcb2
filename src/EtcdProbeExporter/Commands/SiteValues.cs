using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Commands;

/// <summary>
/// Builds the effective rule settings from a profile, the <c>--values</c> file and the <c>--set</c> flags, in increasing order of
/// precedence. All errors are reported together.
/// </summary>
internal static class SiteValues
{
    private const string ProfileKey = "profile";

    /// <summary>The placeholder key that represents any custom label in the list of settings.</summary>
    private const string OwnLabel = RuleValues.LabelPrefix + "NAME";

    /// <summary>The presets for <c>--profile</c>. Each entry uses the syntax of <c>--set</c>.</summary>
    public static IReadOnlyDictionary<string, string[]> Profiles { get; } = new Dictionary<string, string[]>
    {
        ["default"] = [],

        // This profile is for cloud network disks with vendor-tuned timings. OpenShift's "Slower" hardware speed sets a 500 ms heartbeat
        // interval and a 2.5 s election timeout. Thresholds that derive from the election timeout adjust automatically.
        ["slow-disk"] =
        [
            "election_timeout=2s500ms", "EtcdWalFsyncSlow.ticket=100ms", "EtcdBackendCommitSlow.ticket=100ms",
            "EtcdProbeSlowWrites.slow=250ms",
        ],
    };

    /// <param name="sets">The values of --set.</param>
    /// <param name="profile">The value of --profile, or null to use the profile named in the file.</param>
    /// <param name="file">The name and contents of the --values file, or null if there is none.</param>
    /// <param name="errors">Receives any errors. The result is not valid if an error is added.</param>
    public static RuleValues Read(IReadOnlyList<string> sets, string? profile, (string Name, string Text)? file, ConfigurationErrors errors)
    {
        List<(string Key, Written Value)> written =
            [.. file is var (name, text) ? InFile(text, name, errors) : [], .. Flags(sets, errors)];
        var named = profile is not null ? new Written(profile, new Origin("--profile"))
            : written.LastOrDefault(one => one.Key == ProfileKey).Value;
        if (named is not null && !Profiles.ContainsKey(named.Text))
        {
            errors.Refuse(named, $"unknown profile; expected one of {string.Join(", ", Profiles.Keys)}");
        }

        var places = new Dictionary<string, Written>();
        foreach (var (key, value) in Flags(Profiles.GetValueOrDefault(named?.Text ?? "", []), errors)
            .Concat(written.Where(one => one.Key != ProfileKey)))
        {
            var label = key.StartsWith(RuleValues.LabelPrefix, StringComparison.Ordinal) ? key[RuleValues.LabelPrefix.Length..] : null;
            if (Alerts.Settings.FirstOrDefault(setting => setting.Key == (label is null ? key : OwnLabel)) is not { } setting)
            {
                errors.Refuse(value.Origin, $"unknown key; {Hint(key)}");
            }
            else if (!errors.Refuse(value, (label is null ? null : RuleForm.ObjectionToLabel(label)) ?? setting.Objection(value.Text)))
            {
                places[key] = value;
            }
        }

        var site = new RuleValues(places.ToDictionary(place => place.Key, place => place.Value.Text));
        foreach (var setting in RuleSettings.All.Where(setting => setting.Below is not null))
        {
            if (RuleSettings.Of(setting.Below!) is var bound && site.Of(setting) >= site.Of(bound))
            {
                var place = places.GetValueOrDefault(setting.Key) ?? new Written(site.Print(setting), new Origin(setting.Key));
                errors.Refuse(place, $"must be less than {bound.Key} ({site.Print(bound)})");
            }
        }

        return site;
    }

    // If the alert exists, its own keys are better suggestions than the closest match among all keys.
    private static string Hint(string key)
    {
        var alert = key[..(key.IndexOf('.', StringComparison.Ordinal) + 1)];
        List<string> own = [
            .. Alerts.Settings.Select(setting => setting.Key)
                .Where(known => alert.Length > 0 && known.StartsWith(alert, StringComparison.Ordinal))];
        return own.Count > 0 && NearestName.Find(key[alert.Length..], own.Select(known => known[alert.Length..])) is { } word
            ? $"did you mean {alert}{word}?"
            : own.Count > 0 ? $"expected one of {string.Join(", ", own)}"
            : NearestName.Find(key, Alerts.Settings.Select(setting => setting.Key)) is { } nearest ? $"did you mean {nearest}?"
            : "run 'etcd-probe-exporter rules --help' to list all keys";
    }

    /// <summary>Reads the values in a YAML file. Keys can be dotted, as in <c>EtcdWalFsyncSlow.page: 1s</c>, or nested.</summary>
    private static IEnumerable<(string Key, Written Value)> InFile(string text, string file, ConfigurationErrors errors) =>
        new YamlFile(file, ["*", "*.*", "*.*.*"], errors).Read(text).Texts.Select(pair => (pair.Key, pair.Value));

    private static IEnumerable<(string Key, Written Value)> Flags(IEnumerable<string> sets, ConfigurationErrors errors)
    {
        foreach (var set in sets)
        {
            if (set.Split('=', 2) is [{ Length: > 0 } key, var value])
            {
                yield return (key, new Written(value, new Origin($"--set {key}")));
            }
            else
            {
                errors.Refuse(new ConfigurationError("--set", set, "expected KEY=VALUE, such as EtcdWalFsyncSlow.page=1s"));
            }
        }
    }
}
