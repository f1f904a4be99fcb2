using EtcdProbeExporter.Campaign;

namespace EtcdProbeExporter.Tests.Campaign;

public sealed class CampaignOptionsTests
{
    [Theory]
    [InlineData("--minutes 3 --seed 1", null)]
    [InlineData("--seed 1 --trial 0", null)]
    [InlineData("--write", null)]
    [InlineData("--list", null)]
    [InlineData("--minutes 3 --seed 1 --etcd / /tmp --no-alerts", null)]
    [InlineData("", "--minutes or --trial is required")]
    [InlineData("--seed 1", "--minutes or --trial is required")]
    [InlineData("--minutes 3", "--seed is required")]
    [InlineData("--minutes 0 --seed 1", "--minutes: invalid value '0'")]
    [InlineData("--minutes", "--minutes requires a value")]
    [InlineData("--minutes 3 --seed x", "--seed: invalid value 'x'")]
    [InlineData("--minutes 3 --seed 1 --trial 2", "--minutes and --trial are mutually exclusive")]
    [InlineData("--minutes 3 --seed 1 --etcd /nowhere", "--etcd: invalid value '/nowhere'")]
    [InlineData("--minutes 3 --seed 1 --units 15", null)]
    [InlineData("--minutes 3 --seed 1 --units 8", "--units: invalid value '8'")]
    [InlineData("--minutes 3 --seed 1 --etcd / /nowhere", "--etcd: directory '/nowhere' does not exist")]
    [InlineData("--remediation --minutes 3 --seed 1", null)]
    [InlineData("--remediation", "--minutes or --trial is required")]
    [InlineData("--bogus", "unknown argument '--bogus'")]
    public void Bad_arguments_are_named(string arguments, string? error) =>
        CampaignOptions.Parse(arguments.Split(' ', StringSplitOptions.RemoveEmptyEntries)).Error.Should().Be(error);

    [Fact]
    public void A_replay_repeats_what_the_draw_depends_on()
    {
        var options = CampaignOptions.Parse(
            ["--minutes", "1", "--seed", "2", "--faults", "kill,WAL hangs", "--quick", "--no-alerts"]).Options!;

        options.Replay(2, 7).Should()
            .Be("./eng/fault-injection.sh --seed 2 --trial 7 --faults 'kill,WAL hangs' --quick --no-alerts");
        CampaignOptions.Parse(["--remediation", "--minutes", "1", "--seed", "2"]).Options!.Replay(2, 7).Should()
            .Be("./eng/fault-injection.sh --remediation --seed 2 --trial 7");
        (options with { Releases = "/etcd:/more" }).Replay(2, 7).Should()
            .StartWith("ETCD_RELEASES=/etcd:/more ./eng/fault-injection.sh ");
    }
}
