using EtcdProbeExporter.Incidents.Tracking;
using static EtcdProbeExporter.Tests.Incidents.FaultSequence;
using static EtcdProbeExporter.Tests.Incidents.SimulatedFaultKind;

namespace EtcdProbeExporter.Tests.Incidents;

/// <summary>Compares the incidents of simulated sequences of faults with what really happened.</summary>
public sealed class FaultSequenceTests
{
    private const int Tolerance = 2 * Interval;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, TestEffort.IsExhaustive ? 100 : 5)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Incidents_cover_exactly_the_faults_of_a_generated_sequence(int seed)
    {
        var faults = Generate(new Random(seed));
        var sequence = new FaultSequence(faults);

        var incidents = Replay(sequence);

        var because = $"the faults were {sequence}";
        faults.Should().OnlyContain(fault => incidents.Count(incident => Covers(incident, fault)) == 1, because);
        foreach (var incident in incidents)
        {
            var covered = faults.FindAll(fault => Covers(incident, fault));
            covered.Should().NotBeEmpty(because);
            var from = covered.Min(fault => fault.From);
            var to = covered.Max(fault => fault.To);
            var outage = Enumerable.Range(from, to - from).Count(second => !sequence.HasQuorum(second));
            ToSeconds(incident.Began).Should().BeApproximately(from, Tolerance, because);
            ToSeconds(incident.Ended!.Value).Should().BeApproximately(to, Tolerance, because);
            (incident.Cost.NotWritableSeconds ?? 0).Should().BeApproximately(outage, Tolerance * incident.Cost.WriteOutages, because);
            incident.Sentence.Contains("lost quorum", StringComparison.Ordinal).Should().Be(outage > 0, because);
            (incident.Cost.WritesFailed > 0).Should().Be(covered.Exists(fault => fault.Kind == Down), because);
        }
    }

    [Fact]
    public void Member_that_restarts_again_after_an_outage_stays_in_that_incident()
    {
        var incidents = Replay(new(new(Down, 2, 60, 150), new(Down, 3, 80, 150), new(Down, 1, 100, 150), new(Down, 3, 180, 195)));

        incidents.Should().ContainSingle().Which.Sentence.Should().Mention("lost quorum", Phrases.OnAllEndpoints);
    }

    [Fact]
    public void Flapping_is_read_from_the_rows_and_keeps_no_incident_open()
    {
        var sequence = new FaultSequence(new(Down, 3, 60, 100), new(Down, 3, 120, 160), new(Down, 3, 180, 220), new(Down, 3, 340, 360));

        var reports = sequence.Replay();

        reports[240].Diagnosis.Findings.Should().Contain(finding => finding.IsFault, "the endpoint is still reported as flapping");
        reports[^1].Incidents.Should().HaveCount(2, "two quiet minutes separate them");
        var incident = reports[^1].Incidents[0];
        incident.Faults.Where(fault => fault.Endpoint is not null).Select(fault => Math.Round(fault.Seconds)).Should().Equal(40, 40, 40);
        incident.Sentence.Should().Be("m3 was down 3 times. The cluster remained writable.");
        reports[200].Incident!.Sentence.Should().Be("m3 is down. Writes through m3 have failed for 17 s. The cluster is still writable.");
        reports.Last(report => report.Incident?.Id == incident.Id).TakenAt.Should().Be(incident.Ended!.Value.AddSeconds(59));
    }

    [Theory]
    [InlineData(40, "m2")]
    [InlineData(120, "m3")]
    public void Cause_is_the_fault_whose_rows_together_lasted_longest(int seconds, string member)
    {
        var incidents = Replay(
            new(new(Down, 2, 60, 90), new(Down, 2, 110, 140), new(Down, 2, 160, 190), new(Down, 3, 210, 210 + seconds)));

        incidents.Should().ContainSingle().Which.Cause.Member.Should().Be(member);
    }

    [Fact]
    public void Headline_names_each_fault_once_in_the_order_in_which_they_began()
    {
        var incidents = Replay(new(new(Slow, 2, 60, 200), new(Down, 3, 220, 255), new(Down, 2, 270, 290), new(Down, 3, 310, 330)));

        incidents.Should().ContainSingle().Which.Sentence.Should()
            .Be("m2 was slow. m3 was down 2 times, and m2 had the same problem. The cluster remained writable.");
    }

    [Fact]
    public void Live_headline_times_only_the_current_outage()
    {
        var reports = new FaultSequence(new(Down, 2, 60, 90), new(Down, 3, 60, 90), new(Down, 2, 110, 200), new(Down, 3, 140, 200))
            .Replay();

        reports[130].Incident!.Sentence.Should().Be("m2 is down. Writes through m2 have failed for 18 s. The cluster is writable.");
        reports[160].Incident!.Sentence.Should().Be(
            "m2 is down, and m3 has the same problem. The cluster has lost quorum. Writes have failed on all endpoints for 22 s.");
    }

    [Fact]
    public void Headline_does_not_attribute_an_outage_to_a_later_fault()
    {
        var incidents = Replay(new(new(Down, 2, 60, 90), new(Down, 3, 60, 90), new(Slow, 2, 100, 200)));

        incidents.Should().ContainSingle().Which.Sentence.Should()
            .Mention("was down", "lost quorum", Phrases.OnAllEndpoints, "m2 was slow");
    }

    [Fact]
    public void Dead_member_during_a_wrong_password_does_not_mean_that_writes_are_not_probed()
    {
        var reports = new FaultSequence(new(WrongPassword, 1, 60, 120), new(Down, 3, 80, 200)).Replay();

        reports.Select(report => report.Incident?.Sentence ?? "").Should().NotContainMatch("*not probed*");
        reports[110].Incident!.Sentence.Should().Mention("m3 is down", "not known whether clients can write");
    }

    [Fact]
    public void Disk_that_pages_is_named_although_another_member_was_down_for_longer()
    {
        var incident = Replay(new(new SimulatedFault(Down, 3, 60, 200)))[0];
        var slowDisk = incident.Cause with
        {
            Cause = "slow_disk",
            Alert = "EtcdWalFsyncSlow",
            Endpoint = "m1:2379",
            Member = "m1",
            Level = "critical",
            IsCause = false,
        };

        (incident with { Faults = [.. incident.Faults, slowDisk] }).Sentence.Should().Mention("m3 was down", "m1 had a slow disk");
    }

    [Fact]
    public void Wrong_password_is_no_outage_and_leaves_it_unknown_whether_clients_could_write()
    {
        var incident = Replay(new(new SimulatedFault(WrongPassword, 1, 60, 120))).Should().ContainSingle().Subject;

        (incident.Cost.NotWritableSeconds, incident.Cost.WritesFailed).Should().Be((null, 0));
        incident.Sentence.Should().Contain("not known whether clients could write");
        incident.Faults.Should().NotContain(fault => fault.Definition.StopsWrites);
    }

    [Fact]
    public void Outage_is_reported_although_the_password_was_wrong_for_longer()
    {
        var incidents = Replay(new(new(WrongPassword, 1, 60, 200), new(Down, 2, 210, 240), new(Down, 3, 210, 240)));

        var incident = incidents.Should().ContainSingle().Subject;
        incident.Cost.NotWritableSeconds.Should().BeApproximately(30, Tolerance);
        incident.Sentence.Should().Mention("lost quorum", Phrases.OnAllEndpoints).And.NotContain("not known");
        incident.Faults.Where(fault => fault.Member == "m2").Select(fault => fault.State).Should().Equal("unauthorized", "unreachable");
    }

    private static IReadOnlyList<Incident> Replay(FaultSequence sequence)
    {
        var reports = sequence.Replay();
        IncidentInvariants.FindViolations(reports).Take(1).Should().BeEmpty($"the faults were {sequence}");
        reports[^1].Incident.Should().BeNull($"the faults were {sequence}");
        return reports[^1].Incidents;
    }

    private static bool Covers(Incident incident, SimulatedFault fault) =>
        ToSeconds(incident.Began) < fault.To && ToSeconds(incident.Ended!.Value) > fault.From;

    /// <summary>Returns faults that follow each other within or after the recovery period. Members also go down together.</summary>
    internal static List<SimulatedFault> Generate(Random random)
    {
        var faults = new List<SimulatedFault>();
        for (var i = 0; i < 4; i++)
        {
            var from = faults.Select(fault => fault.To).Append(50).Max() + random.Next(10, 130);
            var to = from + random.Next(30, 80);
            var follower = random.Next(2, 4);
            var kind = random.GetItems([Down, Down, Slow, Foreign, WrongPassword], 1)[0];

            // Slow puts without a known cause are only a notice for their first 30 seconds.
            faults.Add(new SimulatedFault(kind, follower, from, kind == Slow ? Math.Max(to, from + 30 + Tolerance) : to));
            if (kind == Down && random.Next(2) == 0)
            {
                faults.Add(new SimulatedFault(Down, 5 - follower, from + random.Next(10), to + random.Next(-5, 60)));
            }
        }

        return faults;
    }
}
