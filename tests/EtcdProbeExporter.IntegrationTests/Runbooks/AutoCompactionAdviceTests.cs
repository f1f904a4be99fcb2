using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>Applies the runbook's settings for auto-compaction to real etcd.</summary>
[Trait("Run", "each-release")]
public sealed class AutoCompactionAdviceTests
{
    [EtcdTheory]
    [InlineData("Flags")]
    [InlineData("Environment variables")]
    [InlineData("YAML file")]
    public async Task Member_starts_with_the_settings_and_compacts_periodically(string form)
    {
        await using var etcd = await EtcdCluster.StartAsync(members: 1);
        string[] settings = [.. RunbookProcedures.ReadRow("DatabaseSpace", $"| {form} ").TakeLast(2)];

        await RestartAsync(etcd, form, settings);
        await etcd.EtcdctlAsync(["put", "key", "old"]);
        var oldRevision = await etcd.GetRevisionAsync();
        await etcd.EtcdctlAsync(["put", "key", "new"]);

        // The test cannot wait for an hour.
        await RestartAsync(etcd, form, [.. settings.Select(setting => setting.Replace("1h", "1s", StringComparison.Ordinal))]);
        await Condition.EventuallyAsync(
            async () => await Record.ExceptionAsync(() => etcd.EtcdctlAsync(["get", "key", $"--rev={oldRevision}"])),
            error => error?.Message.Contains("has been compacted", StringComparison.Ordinal) == true,
            Condition.Deadline,
            "the old revision is compacted");
    }

    private static async Task RestartAsync(EtcdCluster etcd, string form, string[] settings)
    {
        var member = etcd.Members[0];
        await member.StopAsync();
        switch (form)
        {
            case "Flags":
                member.ExtraArguments = settings;
                member.Start();
                break;
            case "Environment variables":
                member.Start(settings.Select(setting => setting.Split('=')).ToDictionary(pair => pair[0], pair => pair[1]));
                break;
            default:
                member.ExtraArguments = ["--config-file", await WriteConfigurationAsync(etcd, settings)];
                member.Start();
                break;
        }

        await etcd.WaitForLeaderAsync();
    }

    /// <summary>etcd ignores its flags if it has a configuration file, so the file repeats them.</summary>
    private static async Task<string> WriteConfigurationAsync(EtcdCluster etcd, string[] settings)
    {
        var member = etcd.Members[0];
        var path = Path.Combine(etcd.DataDirectory, "etcd.yml");
        string[] lines =
        [
            $"name: {member.Name}",
            $"data-dir: {etcd.GetDataDirectory(member)}",
            $"listen-client-urls: http://{member.Endpoint}",
            $"advertise-client-urls: http://{member.Endpoint}",
            $"listen-peer-urls: {etcd.GetNode(member).PeerUrl}",
            $"initial-advertise-peer-urls: {etcd.GetNode(member).PeerUrl}",
            "enable-grpc-gateway: true", // The harness polls it. On etcd 3.4, it is the default only without a configuration file.
            .. settings,
        ];
        await File.WriteAllLinesAsync(path, lines);
        return path;
    }
}
