using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Tests.Cli;

namespace EtcdProbeExporter.Tests.Configuration.Settings;

public sealed class RulesSettingsTests
{
    [Theory]
    [InlineData("1s", "default", "", 0.025, 0.5)]
    [InlineData("5s", "default", "", 0.025, 0.5)]
    [InlineData("100ms", "default", "", 0.025, 0.05)]
    [InlineData("1s", "slow-disk", "", 0.1, 1.25)]
    [InlineData("5s", "slow-disk", "", 0.1, 1.25)]
    [InlineData("1s", null, "profile: slow-disk", 0.1, 1.25)]
    [InlineData("5s", "slow-disk", "election_timeout: 1s", 0.1, 1.25)]
    [InlineData("5s", "slow-disk", "EtcdWalFsyncSlow: { ticket: 1s }", 1, 1.25)]
    public void Thresholds_follow_the_values_the_profile_and_the_election_timeout(
        string electionTimeout, string? profile, string values, double ticket, double page)
    {
        var cluster = TestConfigurationLoader.Load(
            new Flags { { "--rules.profile", profile } },
            $"clusters: [{{ endpoints: a:1, probe: {{ election_timeout: {electionTimeout} }}, rules: {{ values: site.yml }} }}]",
            files: new() { ["/conf/site.yml"] = values }).SingleCluster();

        var thresholds = new Thresholds(cluster.Rules.Thresholds);

        (thresholds["EtcdWalFsyncSlow.ticket"], thresholds["EtcdWalFsyncSlow.page"]).Should().Be((ticket, page));
    }

    [Theory]
    [InlineData("100ms", "default", 0.05)]
    [InlineData("500ms", "default", 0.25)]
    [InlineData("50s", "slow-disk", 1.25)]
    [InlineData("100ms", "slow-disk", 1.25)]
    public void Thresholds_need_no_values_file(string electionTimeout, string profile, double page)
    {
        var cluster = TestConfigurationLoader.Load(
            new Flags { { "--rules.profile", profile } },
            $"clusters: [{{ endpoints: a:1, probe: {{ election_timeout: {electionTimeout} }} }}]").SingleCluster();

        cluster.Rules.Thresholds["EtcdWalFsyncSlow.page"].Should().Be(page);
    }

    [Theory]
    [InlineData("run")]
    [InlineData("check")]
    [InlineData("check-config")]
    public async Task Every_error_in_the_profile_and_the_values_is_reported_once(string command)
    {
        var readFile = TestConfigurationLoader.CreateFileReader(
            "clusters: [{ name: a, endpoints: a:1 }, { name: b, endpoints: b:1 }]",
            new() { ["/site.yml"] = "EtcdWalFsyncSlow.pag: 1s\nEtcdWalFsyncSlow.ticket: 1s" });

        var cli = await CliRun.RunAsync(
            $"{command} --config.file={TestConfigurationLoader.Path} --rules.profile=fast --rules.values=/site.yml", readFile: readFile);

        cli.ExitCode.Should().Be(2);
        cli.Error.Split('\n').Where(line => line.StartsWith("error", StringComparison.Ordinal)).Should().SatisfyRespectively(
            line => line.Should().Match("*--rules.profile*unknown profile*"),
            line => line.Should().Match("*/site.yml:1*did you mean EtcdWalFsyncSlow.page?"),
            line => line.Should().Match("*/site.yml:2*must be less than EtcdWalFsyncSlow.page (500ms)"));
    }

    [Fact]
    public void Peer_certificate_check_gets_the_threshold_of_the_values_file()
    {
        var flags = new Flags { { "--rules.values", "/site.yml" } };

        var cluster = new ConfigurationLoader(flags, _ => null, (_, _) => "EtcdCertificateExpiring.page: 7d").Load().SingleCluster();

        cluster.Rules.CertificatePage.Should().Be(new CertificatePageThreshold(TimeSpan.FromDays(7), LifetimeShare: 0.1));
    }

    [Fact]
    public void Reload_detects_a_change_in_the_values_file()
    {
        var values = "EtcdWalFsyncSlow.page: 1s";
        var loader = new ConfigurationLoader(new Flags { { "--rules.values", "/site.yml" } }, _ => null, (_, _) => values);
        var before = loader.Load().SingleCluster();

        loader.Reload().SingleCluster().Should().Be(before);
        values = "EtcdWalFsyncSlow.page: 2s";

        loader.Reload().SingleCluster().Should().NotBe(before);
    }
}
