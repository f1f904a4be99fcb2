using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Configuration.Settings;

/// <summary>
/// Lets one cluster of the configuration file win over etcdctl's environment variables. A shell often has them set for another cluster, so
/// they only fill in what the file leaves out. Each ignored variable causes a warning.
/// </summary>
/// <param name="cluster">The cluster's values in the file. They are empty if there is no file.</param>
internal sealed class EtcdctlPrecedence(
    RawSettings cluster, bool hasSeveralClusters, Func<string, string?> getVariable, ConfigurationErrors errors)
{
    private static readonly Setting[] Targets = [ClusterSettings.Endpoints, ClusterSettings.DiscoverySrv];
    private static readonly Setting[] KeyPair = [TlsSettings.CertFile, TlsSettings.KeyFile];
    private static readonly Setting[] Passwords = [AuthSettings.Password, AuthSettings.PasswordFile];

    /// <summary>Returns the settings of which any one in the file makes the exporter ignore this setting's etcdctl variables.</summary>
    public static IReadOnlyList<Setting> GetOverridingSettings(Setting setting)
    {
        if (setting == ClusterSettings.DiscoverySrvName || setting == TlsSettings.InsecureSkipVerify)
        {
            return [setting, .. Targets];
        }

        return Array.Find([Targets, KeyPair, Passwords], group => group.Contains(setting)) ?? [setting];
    }

    /// <summary>Reads the flags, and the environment variables that apply to the cluster.</summary>
    public RawSettings ReadCommandLine(IReadOnlyDictionary<string, IReadOnlyList<string>> flags)
    {
        var commandLine = CommandLineSettings.Read(SettingCatalog.All, flags, GetVariable, errors);
        if (commandLine[AuthSettings.Password] is { } password
            && password.Origin.Key == AuthSettings.Username.Variable
            && Array.Find(Passwords, IsInFile) is { } overriding)
        {
            errors.AddWarning(password.Origin, $"the password is ignored because the configuration file sets {overriding.Name}");
            Array.ForEach(Passwords, commandLine.Discard);
        }

        return commandLine;
    }

    /// <summary>Returns the value of an environment variable, or null if it is not set or is ignored.</summary>
    public string? GetVariable(string name)
    {
        var value = getVariable(name);
        if (value is { Length: > 0 } && DescribeIgnored(name) is { } warning)
        {
            errors.AddWarning(new SettingOrigin(name), warning);
            return null;
        }

        return value;
    }

    private string? DescribeIgnored(string variable)
    {
        if (!variable.StartsWith(EtcdctlVariables.Prefix, StringComparison.Ordinal)
            || SettingCatalog.PerCluster.FirstOrDefault(candidate => candidate.Variables.Contains(variable)) is not { } setting)
        {
            return null;
        }

        if (hasSeveralClusters && !setting.AppliesToAllClusters)
        {
            return "ignored because the configuration file defines several clusters";
        }

        if (GetOverridingSettings(setting).FirstOrDefault(IsInFile) is not { } overriding)
        {
            return null;
        }

        return hasSeveralClusters
            ? $"ignored for the clusters that set {overriding.Name} in the configuration file"
            : $"ignored because the configuration file sets {overriding.Name}";
    }

    private bool IsInFile(Setting setting) => cluster.GetItemKeys(setting.Name).Count > 0;
}
