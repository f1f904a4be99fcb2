using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Configuration.Settings;

internal static class RulesSettings
{
    public static readonly SettingGroup<ClusterConfiguration, RulesConfiguration> Group = new(
        new(), cluster => cluster.Rules, (cluster, rules) => cluster with { Rules = rules });

    public static readonly Setting Profile = Group.Add(
        "rules.profile --rules.profile ETCD_PROBE_RULES_PROFILE",
        new ValueParser<string?>("name", raw => raw.IsEmptyFlag ? (null, null) : (raw.Text, RuleValuesLoader.ValidateProfile(raw.Text))),
        "Profile of the alerting rules, as in rules --profile. The status page, check and rules --config.file use it.",
        rules => rules.Profile, (rules, profile) => rules with { Profile = profile },
        defaultDescription: "none", appliesToAllClusters: true);

    public static readonly Setting Values = Group.Add(
        "rules.values --rules.values ETCD_PROBE_RULES_VALUES", ValueParsers.File,
        "Values file of the alerting rules, as in rules --values. The status page, check and rules --config.file use it.",
        rules => rules.ValuesFile, (rules, file) => rules with { ValuesFile = file },
        defaultDescription: "none", appliesToAllClusters: true);

    /// <summary>Returns the cluster with the contents of its values file, and records the errors in that file.</summary>
    public static ClusterConfiguration ReadValues(ClusterConfiguration cluster, RawSettings values, SettingFileReader files)
    {
        if (values[Values] is not { } path || files.Read(path) is not { } text)
        {
            return cluster;
        }

        var electionTimeout = GetTimeoutToValidate(cluster.Probe.ElectionTimeout);
        var ruleValues = RuleValuesLoader.Load([], cluster.Rules.Profile, (path.Path, text), files.Errors, electionTimeout);
        return cluster with { Rules = cluster.Rules with { ValuesText = text, CertificatePage = GetCertificatePage(ruleValues) } };
    }

    /// <summary>A short election timeout scales the critical thresholds down to the warning thresholds, which is not an error.</summary>
    public static TimeSpan GetTimeoutToValidate(TimeSpan electionTimeout) =>
        electionTimeout.AtLeast(ProbeConfiguration.DefaultElectionTimeout);

    private static CertificatePageThreshold GetCertificatePage(RuleValues values)
    {
        var thresholds = values.GetThresholds();
        var remaining = TimeSpan.FromSeconds(thresholds["EtcdCertificateExpiring.page"]);
        return new CertificatePageThreshold(remaining, thresholds["EtcdCertificateExpiring.page_share"]);
    }
}
