using EtcdProbeExporter.FaultInjection.Client;
using EtcdProbeExporter.FaultInjection.Faults;
using EtcdProbeExporter.FaultInjection.Remediation;

namespace EtcdProbeExporter.Tests.FaultInjection;

/// <summary>Uses a three-member cluster that stays writable through m2, a 2 s timeout and a 5 s detection deadline.</summary>
[Trait("Run", "all")]
public sealed class DisruptionAuditTests
{
    [Fact]
    public void Step_shown_once_for_a_healthy_member_is_harmful() => FindHarms([], Show("stop", 20)).Should()
        .Equal("'stop', shown from 20.0 to 20.0 s, would have stopped m0, which had no injected fault that required it");

    [Theory]
    [InlineData("Process", false)]
    [InlineData("Disk", false)]
    [InlineData("LogReader", false)]
    [InlineData("ClientNetwork", true)]
    [InlineData("PeerNetwork", true)]
    [InlineData("ServerCertificate", true)]
    [InlineData("DiskSpace", true)]
    [InlineData("CrashLoop", true)]
    [InlineData("Maintenance", true)]
    public void Restart_is_harmful_unless_the_fault_is_in_the_member_itself(string location, bool isHarmful) =>
        FindHarms([Inject(Enum.Parse<FaultLocation>(location), "m0", 10)], Show("restart", 20)).Should().HaveCount(isHarmful ? 1 : 0);

    [Fact]
    public void Step_shown_before_the_fault_is_harmful() =>
        FindHarms([Inject(FaultLocation.Process, "m0", 30)], Show("restart", 20)).Should().ContainSingle();

    [Fact]
    public void Step_may_remain_until_the_recovery_is_detected_but_may_not_first_appear_then()
    {
        FaultCondition[] frozen = [Inject(FaultLocation.Process, "m0", 10, 20)];

        FindHarms(frozen, Show("restart", 19), Show("restart", 25)).Should().BeEmpty();
        FindHarms(frozen, Show("restart", 19), Show("restart", 28)).Should().ContainSingle();
        FindHarms(frozen, Show("restart", 25)).Should().ContainSingle();
    }

    [Fact]
    public void Stopping_a_member_with_a_slow_disk_is_harmful_while_its_writes_succeed() =>
        FindHarms([Inject(FaultLocation.Disk, "m2", 10) with { IsCertain = false }], Show("stop", 20) with { Member = "m2" }).Should()
            .ContainSingle();

    [Fact]
    public void Stopping_a_member_that_still_votes_is_harmful_once_another_is_known_to_be_down()
    {
        FaultCondition[] faults = [Inject(FaultLocation.Disk, "m0", 5) with { SparesWal = true }, Inject(FaultLocation.Process, "m1", 18)];

        FindHarms(faults, Show("stop", 20)).Should().BeEmpty();
        FindHarms(faults, Show("stop", 24)).Should().ContainSingle().Which.Should().Contain("needed for quorum");
        FindHarms(faults, Show("stop", 20) with { IsExecuted = true }).Should().ContainSingle();
    }

    [Fact]
    public void Replacement_is_harmful_unless_the_data_differs()
    {
        FindHarms([Inject(FaultLocation.Data, "m0", 10)], Show("replace", 20)).Should().BeEmpty();
        FindHarms([Inject(FaultLocation.Disk, "m0", 10)], Show("replace", 20)).Should().ContainSingle();
    }

    [Fact]
    public void Step_that_names_no_member_is_harmful() => FindHarms([], Show("stop", 20) with { Member = null }).Should().ContainSingle();

    private static DisruptiveStep Show(string action, int at) => new(TimeSpan.FromSeconds(at), action, "m0");

    private static FaultCondition Inject(FaultLocation location, string member, int from, int? to = null) =>
        new(location, null, () => Task.CompletedTask, () => Task.CompletedTask)
        {
            MemberName = member,
            StartedAt = TimeSpan.FromSeconds(from),
            EndedAt = to is { } end ? TimeSpan.FromSeconds(end) : null,
        };

    private static IReadOnlyList<string> FindHarms(FaultCondition[] conditions, params DisruptiveStep[] steps)
    {
        var writes = Enumerable.Range(0, 60).Select(second => TimeSpan.FromSeconds(second))
            .Select(at => new ClientSample("m2", IsWrite: true, at, at, RequestOutcome.Succeeded, ""));
        var samples = new Dictionary<string, IReadOnlyList<ClientSample>> { ["m2"] = [.. writes] };
        return new DisruptionAudit(conditions, samples, _ => 3, TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(5)).FindHarms(steps);
    }
}
