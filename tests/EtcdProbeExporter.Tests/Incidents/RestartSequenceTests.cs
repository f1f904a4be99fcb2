using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.FaultInjection.Recorder.Diagnoses;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Incidents.Journal;
using EtcdProbeExporter.Incidents.Timeline;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Reports;
using Microsoft.Extensions.Logging.Abstractions;
using static EtcdProbeExporter.Tests.Incidents.FaultSequence;
using static EtcdProbeExporter.Tests.Incidents.SimulatedFaultKind;

namespace EtcdProbeExporter.Tests.Incidents;

/// <summary>Compares the record with what really happened, while the exporter is restarted and killed during simulated faults.</summary>
public sealed class RestartSequenceTests : IDisposable
{
    private const int Tolerance = 2 * Interval;

    private static readonly ClusterConfiguration Cluster = ClusterConfiguration.Default with { Name = "prod" };

    private readonly string _file = Path.GetTempFileName();

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, TestEffort.IsExhaustive ? 100 : 5)];

    public static TheoryData<int> FlappingSeeds => [.. Enumerable.Range(1, TestEffort.IsExhaustive ? 3 : 1)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Each_observed_part_of_an_outage_has_one_row_and_no_available_time_is_invented(int seed)
    {
        var random = new Random(seed);
        var sequence = new FaultSequence(GenerateFaults(random)) { QuietSeconds = 30 };
        var runs = GenerateRuns(random, sequence.End);
        var because = $"the faults were {sequence}, and the runs were {string.Join(", ", runs)}";
        var checkpoints = new Dictionary<Run, double>();
        foreach (var run in runs)
        {
            var store = await RunAsync(sequence, run);
            var journal = ReadJournal();
            checkpoints[run] = ToSeconds(journal.LastSeen!.Value);

            CheckRecord(journal.Incidents, journal.Coverage, run.To);
            if (run is { IsKilled: false, IsFailedStart: false })
            {
                CheckRecord(store.GetIncidents(), store.GetCoverage(), run.To);
            }
        }

        void CheckRecord(IReadOnlyList<Incident> incidents, IReadOnlyList<Coverage> coverage, int end)
        {
            var outages = incidents.SelectMany(i => i.Outages!.Select(o => (Row: o, Period: ToPeriod(i, o.Since, o.Until)))).ToList();
            CheckRows(outages.ConvertAll(outage => outage.Period), second => !sequence.HasQuorum(second));
            outages.Where(outage => outage.Row.Seconds > Tolerance && !outage.Row.QuorumLost).Should().BeEmpty(because);
            foreach (var member in (int[])[2, 3])
            {
                var rows = incidents.SelectMany(i => i.Faults.Where(f => f.Endpoint == $"m{member}:2379" && f.State == "unreachable")
                    .Select(fault => ToPeriod(i, fault.Since, fault.Until)));
                CheckRows([.. rows], second => sequence.IsDown(member, second));
            }

            var summary = AvailabilitySummary.Create(incidents, coverage, since: null, TestClusters.Now.AddSeconds(end)).Single();
            var available = (summary.Until - summary.Since!.Value).TotalSeconds - summary.NotObservedSeconds - summary.NotWritableSeconds;
            var observable = checkpoints.Keys.SelectMany(run => FindPeriods(run, IsWritable)).ToList();
            var truth = observable.Sum(period => period.To - period.From);
            var outageCount = checkpoints.Keys.Sum(run => FindPeriods(run, second => !IsWritable(second)).Count());
            var lostByKills = checkpoints.Keys.Count(run => run.IsKilled) * 60;
            available.Should().BeInRange(truth - lostByKills - (Tolerance * observable.Count), truth + (Tolerance * outageCount), because);
        }

        void CheckRows(List<Period> rows, Func<int, bool> isFailing)
        {
            var parts = checkpoints.Keys.SelectMany(run => FindPeriods(run, isFailing).Select(part => (Run: run, Period: part))).ToList();
            rows.Where(row => !parts.Exists(part => row.Overlaps(part.Period))).Should().BeEmpty(because);
            foreach (var (run, part) in parts.Where(part => part.Period.To - part.Period.From >= Tolerance))
            {
                var row = rows.Should().ContainSingle(row => row.Overlaps(part), $"{part} was observed, and {because}").Subject;
                row.From.Should().BeApproximately(part.From, Tolerance, because);
                row.To.Should().BeApproximately(run.IsKilled ? Math.Min(part.To, checkpoints[run]) : part.To, Tolerance, because);
            }
        }

        bool IsWritable(int second) => sequence.HasQuorum(second) && !sequence.HasWrongPassword(second);
    }

    [Theory]
    [MemberData(nameof(FlappingSeeds))]
    public async Task Kill_beyond_the_limit_on_rows_lengthens_no_row_and_invents_no_available_time(int seed)
    {
        var random = new Random(seed);
        var sequence = new FaultSequence(GenerateFlapping(random));
        var observed = new List<Run>();
        for (var from = 0; observed.Count < 2; from = observed[^1].To + random.Next(2, 30))
        {
            observed.Add(new Run(from, from + random.Next(1100, 1500), IsKilled: true));
            await RunAsync(sequence, observed[^1]);
            var journal = ReadJournal();

            journal.Incidents[^1].RowsLeftOut.Should().BePositive();
            CheckRows(i => i.Outages!.Select(o => ToPeriod(i, o.Since, o.Until)), second => !sequence.HasQuorum(second));
            foreach (var member in (int[])[2, 3])
            {
                CheckRows(
                    i => i.Faults.Where(f => f.Endpoint == $"m{member}:2379" && f.State == "unreachable")
                        .Select(fault => ToPeriod(i, fault.Since, fault.Until)),
                    second => sequence.IsDown(member, second));
            }

            var end = TestClusters.Now.AddSeconds(observed[^1].To);
            var summary = AvailabilitySummary.Create(journal.Incidents, journal.Coverage, since: null, end).Single();
            var available = (end - summary.Since!.Value).TotalSeconds - summary.NotObservedSeconds - summary.NotWritableSeconds;
            var truth = observed.SelectMany(run => FindPeriods(run, sequence.HasQuorum)).Sum(period => period.To - period.From);
            available.Should().BeLessThanOrEqualTo(truth + (Tolerance * observed.Count));
            summary.NotObservedSeconds.Should().BeLessThan(observed.Count * (600 + 60), "a kill loses at most ten minutes");

            void CheckRows(Func<Incident, IEnumerable<Period>> getRows, Func<int, bool> isFailing)
            {
                var parts = observed.SelectMany(run => FindPeriods(run, isFailing)).ToList();
                journal.Incidents.SelectMany(getRows).Should()
                    .OnlyContain(row => parts.Exists(part => row.From >= part.From - Tolerance && row.To <= part.To + Tolerance));
            }
        }
    }

    [Fact]
    public async Task Restored_outage_is_not_reported_as_ongoing_before_the_first_probe()
    {
        var sequence = new FaultSequence(new(Down, 2, 20, 70), new(Down, 3, 20, 70));
        await RunAsync(sequence, new Run(0, 60, IsKilled: true));

        var incident = (await RunAsync(sequence, new Run(80, 80, IsKilled: false))).GetIncidents().Should().ContainSingle().Subject;

        incident.HasOngoingFault.Should().BeFalse();
        incident.Sentence.Should().Contain("lost quorum").And.NotContain("has lost quorum");
        incident.Outages.Should().ContainSingle().Which.EndNotObserved.Should().BeTrue();
    }

    public void Dispose() => File.Delete(_file);

    private static Period ToPeriod(Incident incident, DateTimeOffset since, DateTimeOffset? until) =>
        new(ToSeconds(since), ToSeconds(until ?? incident.Began + incident.Duration));

    private static IEnumerable<Period> FindPeriods(Run run, Func<int, bool> holds) =>
        from start in Enumerable.Range(run.From, run.To - run.From)
        where holds(start) && (start == run.From || !holds(start - 1))
        select new Period(start, start + Enumerable.Range(start, run.To - start).TakeWhile(holds).Count());

    /// <summary>Returns faults that are far enough apart for the probes to tell them apart. Half of the outages cost the quorum.</summary>
    private static List<SimulatedFault> GenerateFaults(Random random)
    {
        var faults = new List<SimulatedFault>();
        for (var i = 0; i < 5; i++)
        {
            var from = faults.Select(fault => fault.To).Append(20).Max() + random.Next(15, 90);
            var to = from + random.Next(5, 90);
            var member = random.Next(2, 4);
            var kind = random.Next(5) == 0 ? WrongPassword : Down;
            faults.Add(new SimulatedFault(kind, member, from, to));
            if (kind == Down && random.Next(2) == 0)
            {
                faults.Add(new SimulatedFault(Down, 5 - member, from + random.Next(5), to + random.Next(20)));
            }
        }

        return faults;
    }

    /// <summary>Returns faults that all belong to one incident. Half of them cost the quorum.</summary>
    private static List<SimulatedFault> GenerateFlapping(Random random)
    {
        var faults = new List<SimulatedFault>();
        for (var from = 20; from < 3100; from = faults[^1].To + random.Next(12, 20))
        {
            var to = from + random.Next(12, 30);
            int[] members = random.Next(2) == 0 ? [2, 3] : [random.Next(2, 4)];
            faults.AddRange(members.Select(member => new SimulatedFault(Down, member, from, to)));
        }

        return faults;
    }

    /// <summary>The first run ends normally, so that the record has a start.</summary>
    private static List<Run> GenerateRuns(Random random, int end)
    {
        List<Run> runs = [new(0, random.Next(20, 150), IsKilled: false)];
        while (runs[^1].To < end)
        {
            var from = runs[^1].To + random.Next(2, 80);
            var length = random.Next(4) == 0 ? 0 : random.Next(3, 200);
            runs.Add(new Run(from, from + length, IsKilled: random.Next(2) == 0));
        }

        return runs;
    }

    private JournalContent ReadJournal() => JournalContent.Parse(RotatingFile.ReadLines(_file));

    private async Task<IncidentStore> RunAsync(FaultSequence sequence, Run run)
    {
        var replay = new InputReplay(sequence.Record(run.From, run.To));
        await using var journal = JournalFile.Open(
            new JournalConfiguration { File = _file },
            new JournalWriter(10379, new ShardConfiguration()),
            TestDependencies.CreateErrorReporter(),
            TimeProvider.System,
            NullLogger.Instance).Journal!;
        var store = new IncidentStore(replay, journal);
        store.AddEvent(EventKind.Exporter, "the exporter started");
        replay.History = store.StartCluster(Cluster);
        store.RetainClusters([Cluster.Name]);
        await store.Restoring;
        replay.Run();
        if (!run.IsKilled)
        {
            store.Stop();
        }

        // A journal waits only briefly when it is disposed. The marker is no start or stop, and shows no probing.
        var written = $"end of {run}";
        journal.Add(new JournalLine
        {
            At = TestClusters.Now,
            Event = new TimelineEvent { At = TestClusters.Now, Cluster = null, Kind = EventKind.Configuration, Text = written },
        });
        await Condition.EventuallyAsync(() => ReadJournal().Events.Any(e => e.Text == written), "all lines are written");
        return store;
    }

    /// <summary>One process of the exporter. One that fails to start has no length.</summary>
    private sealed record Run(int From, int To, bool IsKilled)
    {
        public bool IsFailedStart => From == To;
    }

    private sealed record Period(double From, double To)
    {
        public bool Overlaps(Period other) => From <= other.To && To >= other.From - 1;
    }
}
