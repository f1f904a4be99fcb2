using EtcdProbeExporter.Common;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Health.SplitBrain;
using EtcdProbeExporter.Tests.Health.Consensus;

namespace EtcdProbeExporter.Tests.Health.SplitBrain;

/// <summary>
/// Random histories that raft allows must never be confirmed as a split brain. Histories that violate raft must be detected.
/// </summary>
public sealed class SplitBrainSimulationTests(ITestOutputHelper output)
{
    private const int Seed = 20261121;
    private const int SecondsPerHistory = 20;

    private static readonly int Histories = TestEffort.GetCaseCount(100_000);

    [Fact]
    public void Valid_raft_history_is_never_confirmed_as_a_split_brain()
    {
        var reached = new int[Enum.GetValues<SplitBrainState>().Length];
        var (misclassifiedLeaders, highestStale) = (0, 0);
        // Without a limit, the loop takes every thread pool thread (32 on two cores) and starves concurrent tests.
        var parallelOptions = new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount };
        Parallel.For(0, Histories, parallelOptions, i =>
        {
            // Every second history uses the default sampling: every five seconds, staggered across members.
            var interval = i % 2 == 0 ? 1 : 5;
            var detector = new SplitBrainDetector(TimeSpan.FromSeconds(interval == 1 ? 3 : 10));
            var simulation = new RaftSimulation(Seed + i);
            var statuses = Run(simulation, SecondsPerHistory * (interval == 1 ? 1 : 2), interval, (endpoints, now) =>
            {
                var view = ClusterView.Create(endpoints, new ClusterViewContext { ClaimedSince = detector.ClaimedSince });
                var status = detector.Evaluate(endpoints, view, now);
                foreach (var stale in status.State == SplitBrainState.StaleLeader ? status.StaleClaims : [])
                {
                    var others = view.Members.Where(m => m.Status.MemberId != stale.MemberId).Select(m => m.Status.Term)
                        .Append(status.ActualLeader?.Term ?? 0).Append(view.Leader?.Term ?? 0);
                    if (stale.Term > others.Max())
                    {
                        Interlocked.Increment(ref highestStale);
                    }

                    if (simulation.GetLeaderSince(stale.MemberId) is { } since
                        && view.Members.Any(m => m.Status.MemberId == stale.MemberId && m.SentAt > since))
                    {
                        Interlocked.Increment(ref misclassifiedLeaders);
                    }
                }

                return status;
            }, () => detector.NeedsStatusRefresh);
            Interlocked.Increment(ref reached[(int)statuses.Max(v => v.State)]);
        });

        output.WriteLine(string.Join(", ", Enum.GetValues<SplitBrainState>().Select(s => $"{s}: {reached[(int)s]}")));
        output.WriteLine($"leaders misclassified as stale: {misclassifiedLeaders}, stale claimants of the highest term: {highestStale}");
        reached[(int)SplitBrainState.Confirmed].Should().Be(0);
        highestStale.Should().Be(0, "the claimant of the highest term is never the stale one");
        misclassifiedLeaders.Should().Be(0, "a real leader that was sampled after its election is never stale");
        reached[(int)SplitBrainState.StaleLeader].Should().BeGreaterThan(Histories / 10, "the histories must exercise the detector");
    }

    [Theory]
    [InlineData(true, SplitBrainState.Confirmed)]
    [InlineData(false, SplitBrainState.Suspected)]
    internal void Second_committing_leader_is_always_detected_without_other_faults(bool sameTerm, SplitBrainState atLeast)
    {
        for (var i = 0; i < TestEffort.GetCaseCount(1000); i++)
        {
            var worst = Run(Seed + i, SecondsPerHistory, s =>
            {
                s.AreFaultsDisabled = true;
                s.AddRogueLeader(sameTerm);
            }).Max(v => v.State);

            worst.Should()
                .BeOneOf(Enum.GetValues<SplitBrainState>().Where(s => s >= atLeast), "history {0} has two leaders that commit", i);
        }
    }

    [Theory]
    [InlineData(true, SplitBrainState.Confirmed)]
    [InlineData(false, SplitBrainState.Suspected)]
    internal void Second_committing_leader_is_detected_in_most_histories_with_other_faults(
        bool sameTerm, SplitBrainState atLeast)
    {
        var histories = TestEffort.GetCaseCount(300);
        var found = Enumerable.Range(0, histories).Count(i =>
            Run(Seed + i, 6 * SecondsPerHistory, s => s.AddRogueLeader(sameTerm)).Exists(v => v.State >= atLeast));

        output.WriteLine($"{found} of {histories}");
        found.Should().BeGreaterThan(histories * 2 / 3, "detection fails only while one leader is not responding or not committing");
    }

    [Fact]
    public void Foreign_cluster_is_confirmed_in_every_history()
    {
        for (var i = 0; i < 300; i++)
        {
            var foreign = Foreign();
            var detector = new SplitBrainDetector(TimeSpan.FromSeconds(3));
            var statuses = Run(Seed + i, 10, _ => { }, (endpoints, now) =>
                detector.Evaluate([.. endpoints, foreign(now)], ClusterView.Create([.. endpoints, foreign(now)]), now));

            statuses.Should().Contain(v => v.State == SplitBrainState.Confirmed);
        }
    }

    [Fact]
    public void Linearizability_violation_is_confirmed_in_every_history()
    {
        for (var i = 0; i < 300; i++)
        {
            var detector = new SplitBrainDetector(TimeSpan.FromSeconds(3));
            var isReported = false;
            var statuses = Run(Seed + i, 10, _ => { }, (endpoints, now) =>
            {
                if (!isReported)
                {
                    isReported = true;
                    detector.OnLinearizabilityViolation(now, "stale read");
                }

                return detector.Evaluate(endpoints, ClusterView.Create(endpoints), now);
            });

            statuses.Should().OnlyContain(v => v.State == SplitBrainState.Confirmed);
        }
    }

    private static Func<Instant, EndpointHealth> Foreign() => now =>
        TestMembers.Endpoint(
            "other:2379", TestMembers.Status(99, leader: 99, commit: 5, revision: 5, cluster: 0xc2), ToSeconds(now) - 0.01);

    private static List<SplitBrainStatus> Run(int seed, int seconds, Action<RaftSimulation> prepare)
    {
        var detector = new SplitBrainDetector(TimeSpan.FromSeconds(3));
        return Run(seed, seconds, prepare, (endpoints, now) =>
        {
            var status = detector.Evaluate(
                endpoints, ClusterView.Create(endpoints, new ClusterViewContext { ClaimedSince = detector.ClaimedSince }), now);
            return status;
        }, () => detector.NeedsStatusRefresh);
    }

    /// <summary>
    /// Samples each endpoint once per second at staggered times, and all endpoints again shortly after a refresh is requested.
    /// </summary>
    private static List<SplitBrainStatus> Run(
        int seed,
        int seconds,
        Action<RaftSimulation> prepare,
        Func<IReadOnlyList<EndpointHealth>, Instant, SplitBrainStatus> evaluate,
        Func<bool>? needsRefresh = null)
    {
        var simulation = new RaftSimulation(seed);
        prepare(simulation);
        return Run(simulation, seconds, 1, evaluate, needsRefresh);
    }

    private static List<SplitBrainStatus> Run(
        RaftSimulation simulation,
        int seconds,
        int interval,
        Func<IReadOnlyList<EndpointHealth>, Instant, SplitBrainStatus> evaluate,
        Func<bool>? needsRefresh)
    {
        var statuses = new List<SplitBrainStatus>();
        var refreshAt = -1;
        for (var step = 0; step < seconds * RaftSimulation.StepsPerSecond; step++)
        {
            simulation.Advance();
            var stepInInterval = step % (interval * RaftSimulation.StepsPerSecond);
            var spacing = Math.Max(2, interval * RaftSimulation.StepsPerSecond / simulation.Size);
            var sampled = false;
            if (step == refreshAt)
            {
                simulation.SampleAll();
                sampled = true;
            }
            else if (stepInInterval < simulation.Size * spacing && stepInInterval % spacing == 0)
            {
                simulation.Sample(stepInInterval / spacing);
                sampled = true;
            }

            if (!sampled)
            {
                continue;
            }

            statuses.Add(evaluate(simulation.Endpoints, simulation.Now + TimeSpan.FromMilliseconds(100)));
            if (needsRefresh?.Invoke() == true && refreshAt < step)
            {
                refreshAt = step + 3;
            }
        }

        return statuses;
    }
}
