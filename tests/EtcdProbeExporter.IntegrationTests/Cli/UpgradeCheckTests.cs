using System.Text.Json;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Cli;

/// <summary>Tests check --upgrade-to against real clusters.</summary>
public sealed class UpgradeCheckTests
{
    /// <summary>Debian's 3.5 releases are too old to upgrade directly to 3.6, but they can be upgraded to a later 3.5 release.</summary>
    [ToolFact("3.5", EtcdRelease.RootOnlyStatus)]
    public async Task Old_3_5_patch_release_blocks_an_upgrade_to_3_6_and_a_patch_upgrade_is_ready()
    {
        await using var oldPatchCluster = await EtcdCluster.StartAsync(release: "3.5");
        await using var newPatchCluster = await EtcdCluster.StartAsync(release: EtcdRelease.RootOnlyStatus);

        var (blockedCode, blockedUpgrade, _) = await RunUpgradeCheckAsync(oldPatchCluster.Endpoints, "3.6");
        var (code, upgrade, text) = await RunUpgradeCheckAsync(newPatchCluster.Endpoints, "v3.5.36");

        (blockedCode, code).Should().Be((1, 0), text);
        blockedUpgrade.GetProperty("first").EnumerateArray().Should().ContainSingle().Which.GetProperty("text").GetString()
            .Should().StartWith("m0, m1 and m2 run etcd 3.5.").And.EndWith("Upgrade to 3.5.32 or later first");
        upgrade.GetProperty("ready").GetBoolean().Should().BeTrue();
        var leader = await newPatchCluster.WaitForLeaderAsync();
        upgrade.GetProperty("order").EnumerateArray().Select(m => m.GetString()).Should().HaveCount(3).And.EndWith(leader.Name);
    }

    [ToolFact("3.5")]
    [Trait("Run", "quick")]
    public async Task Invalid_upgrade_target_is_rejected_with_the_valid_targets()
    {
        await using var etcd = await EtcdCluster.StartAsync(members: 1, release: "3.5");

        foreach (var release in new[] { "3.4", "3.5", "3.9" })
        {
            var (code, output, errors) = await ExporterProcess.RunAsync(
                ["check", "--endpoints", etcd.Endpoints, "--probe.timeout", ExporterProcess.LongTimeout, "--upgrade-to", release]);

            (code, output).Should().Be((2, ""));
            errors.Should().Contain("--upgrade-to").And.Contain(release).And.Contain("3.6").And.Contain("3.7");
        }
    }

    private static async Task<(int Code, JsonElement Upgrade, string Text)> RunUpgradeCheckAsync(string endpoints, string release)
    {
        var (code, output, errors) = await ExporterProcess.RunAsync(
            ["check", "--endpoints", endpoints, "--upgrade-to", release, "-o", "json"]);
        output.Should().NotBeEmpty(errors);
        using var json = JsonDocument.Parse(output);
        return (code, json.RootElement.GetProperty("clusters")[0].GetProperty("upgrade").Clone(), output);
    }
}
