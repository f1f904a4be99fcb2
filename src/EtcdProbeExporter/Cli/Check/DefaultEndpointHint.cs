using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Configuration.Settings;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Cli.Check;

/// <summary>
/// Explains a failed check to a user who expected it to read the systemd service's configuration. The check does not read that file by
/// itself, because a script that checks the local member would then write to other clusters and report their health instead.
/// </summary>
internal static class DefaultEndpointHint
{
    private const string ServiceFile = "/etc/etcd-probe-exporter/clusters.yml";

    /// <summary>Writes the hint if the user gave no endpoints and the service is installed.</summary>
    public static void Write(CommandContext context)
    {
        var given = CommandLineSettings.Read(SettingCatalog.All, context.Flags, context.Environment.GetVariable, new ConfigurationErrors());
        if (ClusterSettings.SpecifiesEndpoints(given) || given[ConfigurationFile.Location] is not null)
        {
            return;
        }

        if (HasServiceFile(context.Environment))
        {
            context.Warn($"""
                no endpoints were given, so this result is only for 127.0.0.1:2379.
                To check the clusters that the service monitors, run as root:
                  etcd-probe-exporter check --config.file {ServiceFile}
                """);
        }
    }

    private static bool HasServiceFile(CliEnvironment environment)
    {
        try
        {
            environment.ReadFile(ServiceFile);
            return true;
        }
        catch (UnauthorizedAccessException)
        {
            return true; // Only root and the service may read its directory.
        }
        catch (IOException)
        {
            return false;
        }
    }
}
