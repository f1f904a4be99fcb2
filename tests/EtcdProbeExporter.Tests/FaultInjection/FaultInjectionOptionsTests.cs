using EtcdProbeExporter.FaultInjection;

namespace EtcdProbeExporter.Tests.FaultInjection;

public sealed class FaultInjectionOptionsTests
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
    [InlineData("--minutes 3 --seed 1 --units 2", "--units: invalid value '2'")]
    [InlineData("--minutes 3 --seed 1 --units 6 --no-heavy --results out", null)]
    [InlineData("--write --results", "--results requires a value")]
    [InlineData("--minutes 3 --seed 1 --etcd / /nowhere", "--etcd: directory '/nowhere' does not exist")]
    [InlineData("--agreement --seed 1", null)]
    [InlineData("--agreement", "--seed is required")]
    [InlineData("--agreement --seed 1 --minutes 3", "--agreement cannot be combined with --minutes or --no-alerts")]
    [InlineData("--bogus", "unknown argument '--bogus'")]
    public void Parse_accepts_valid_arguments_and_explains_invalid_ones(string arguments, string? error) =>
        FaultInjectionOptions.Parse(arguments.Split(' ', StringSplitOptions.RemoveEmptyEntries)).Error.Should().Be(error);

    [Fact]
    public void Replay_command_includes_everything_that_affects_trial_generation()
    {
        var options = FaultInjectionOptions.Parse(
            ["--minutes", "1", "--seed", "2", "--faults", "kill,WAL hangs", "--quick", "--no-heavy", "--no-alerts"]).Options!;

        options.FormatReplayCommand(2, 7).Should()
            .Be("./eng/fault-injection.sh --seed 2 --trial 7 --faults 'kill,WAL hangs' --quick --no-heavy --no-alerts");
        FaultInjectionOptions.Parse(["--degradation", "--minutes", "1", "--seed", "2"]).Options!.FormatReplayCommand(2, 7).Should()
            .Be("./eng/fault-injection.sh --seed 2 --trial 7 --degradation");
        (options with { EtcdReleasesVariable = "/etcd:/more" }).FormatReplayCommand(2, 7).Should()
            .StartWith("ETCD_RELEASES=/etcd:/more ./eng/fault-injection.sh ");
    }
}
