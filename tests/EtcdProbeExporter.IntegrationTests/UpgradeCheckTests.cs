using System.Globalization;
using System.Text.Json;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>Tests check --upgrade-to against real clusters.</summary>
[Trait("NeedsEtcd", "no")] // These tests choose their own etcd releases, so they run only once.
public sealed class UpgradeCheckTests
{
    /// <summary>Debian's 3.5 releases are too old to upgrade directly to 3.6, but they can be upgraded to a later 3.5 release.</summary>
    [EtcdFact(EtcdRelease.StatusForRoot)]
    public async Task From_3_5_to_3_6_the_patch_release_decides()
    {
        await using var old = await EtcdCluster.StartAsync(release: "3.5");
        await using var good = await EtcdCluster.StartAsync(release: EtcdRelease.StatusForRoot);

        var (blocked, first, _) = await AskAsync(old.Endpoints, "3.6");
        var (code, upgrade, text) = await AskAsync(good.Endpoints, "v3.5.36");

        (blocked, code).Should().Be((1, 0), text);
        first.GetProperty("first").EnumerateArray().Should().ContainSingle().Which.GetProperty("text").GetString()
            .Should().StartWith("m0, m1 and m2 run etcd 3.5.").And.EndWith("Upgrade to 3.5.32 or later first");
        upgrade.GetProperty("ready").GetBoolean().Should().BeTrue();
        var leader = await good.LeaderAsync();
        upgrade.GetProperty("order").EnumerateArray().Select(m => m.GetString()).Should().HaveCount(3).And.EndWith(leader.Name);
    }

    [EtcdFact(EtcdRelease.StatusForRoot)]
    public async Task A_learner_and_an_alarm_come_first()
    {
        await using var etcd = await EtcdCluster.StartAsync(release: EtcdRelease.StatusForRoot);
        await using var learner = await etcd.AddLearnerAsync();
        await Condition.EventuallyAsync(
            async () => !(await etcd.EtcdctlAsync(["member", "list"])).Contains("unstarted", StringComparison.Ordinal),
            TimeSpan.FromSeconds(40),
            "the learner has started");
        var full = await EtcdCluster.MemberIdAsync(etcd.Members[1]);
        await AlarmTests.RaiseAsync(etcd, "NOSPACE", ulong.Parse(full!, CultureInfo.InvariantCulture));

        var (code, upgrade, text) = await AskAsync($"{etcd.Endpoints},{learner.Endpoint}", "3.6");

        code.Should().Be(1, text);
        var first = upgrade.GetProperty("first").EnumerateArray().Select(point => point.GetProperty("text").GetString()).ToList();
        first.Should().HaveCount(3, text); // The third blocker is that the release is too old.
        first[0].Should().StartWith("a NOSPACE alarm is active for m");
        first[1].Should().StartWith("m3 is still a learner");
    }

    [EtcdFact]
    [Trait("Run", "quick")]
    public async Task What_is_no_upgrade_is_refused_with_what_would_be_one()
    {
        await using var etcd = await EtcdCluster.StartAsync(members: 1, release: "3.5");

        foreach (var release in new[] { "3.4", "3.5", "3.9" })
        {
            var (code, output, errors) = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints, "--upgrade-to", release]);

            (code, output).Should().Be((2, ""));
            errors.Should().Contain("--upgrade-to").And.Contain(release).And.Contain("3.6").And.Contain("3.7");
        }
    }

    private static async Task<(int Code, JsonElement Upgrade, string Text)> AskAsync(string endpoints, string release)
    {
        var (code, output, errors) = await ExporterProcess.RunAsync(
            ["check", "--endpoints", endpoints, "--upgrade-to", release, "-o", "json"]);
        output.Should().NotBeEmpty(errors);
        using var json = JsonDocument.Parse(output);
        return (code, json.RootElement.GetProperty("clusters")[0].GetProperty("upgrade").Clone(), output);
    }
}
