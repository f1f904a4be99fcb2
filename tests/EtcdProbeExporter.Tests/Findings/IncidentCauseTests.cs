using System.Globalization;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Tests.Findings;

/// <summary>Tests which of several faults is selected as the root cause.</summary>
public sealed class IncidentCauseTests
{
    /// <summary>
    /// The first argument is the expected endpoint and state. Each fault is written as "endpoint state start duration [severity]". A
    /// negative duration means that the fault is ongoing, and the severity defaults to warning. A cluster-wide fault has "-" as its
    /// endpoint and an alert name in place of the state.
    /// </summary>
    [Theory]
    [InlineData("b unreachable", "a no_leader 0 2", "b unreachable 5 9", "a specific fault explains a vague one")]
    [InlineData("b unreachable", "a slow 0 2", "b unreachable 30 9", "the specific fault began within 30 seconds")]
    [InlineData("a slow", "a slow 0 60", "b unreachable 31 9", "a fault that begins much later is not the cause")]
    [InlineData("b unreachable", "a slow 0 60", "b unreachable 31 -9", "the fault is ongoing")]
    [InlineData("b unreachable", "a slow 0 60", "b unreachable 90 60", "the specific fault lasted as long as the vague one")]
    [InlineData("a write_stalled", "a slow 0 600", "a write_stalled 120 60", "the same member has a more specific fault")]
    [InlineData("a slow", "a slow 0 600", "a unreachable 300 5", "the member was restarted because it was slow")]
    [InlineData("b write_stalled", "a slow 0 600", "b write_stalled 120 60 critical", "the fault is critical")]
    [InlineData("a unreachable", "a unreachable 0 2", "b unreachable 1 9", "the earlier of two equally specific faults wins")]
    [InlineData("b no_leader", "a no_leader 0 2", "b no_leader 1 9", "the member that stays without a leader was partitioned")]
    [InlineData("b no_leader", "a unreachable 0 1", "b no_leader 2 32", "the other member had recovered and the cluster had a leader")]
    [InlineData("a unreachable", "a unreachable 0 1", "b no_leader 2 10", "a short time without a leader may be the election")]
    [InlineData("a unreachable", "a unreachable 0 1", "a no_leader 2 60", "the member is still rejoining")]
    [InlineData("a slow", "- EtcdNoLeader 0 9", "a slow 3 1", "a consequence is not a root cause")]
    public void The_cause_is_what_explains_the_rest(string cause, string first, string second, string because)
    {
        var incident = new Incident { Id = "", Cluster = "", Began = Reported.Now, Faults = [Parse(first), Parse(second)] };

        $"{incident.Cause.Endpoint} {incident.Cause.State}".Should().Be(cause, because);

        static Fault Parse(string text)
        {
            var parts = text.Split(' ');
            var (isOfCluster, seconds) = (parts[0] == "-", int.Parse(parts[3], CultureInfo.InvariantCulture));
            return new Fault
            {
                Alert = isOfCluster ? parts[1] : "EtcdEndpointDown",
                Endpoint = isOfCluster ? null : parts[0],
                State = isOfCluster ? null : parts[1],
                Since = Reported.Now.AddSeconds(int.Parse(parts[2], CultureInfo.InvariantCulture)),
                Seconds = Math.Abs(seconds),
                Until = seconds < 0 ? null : Reported.Now.AddMinutes(15),
                Member = "",
                Level = parts.ElementAtOrDefault(4) ?? "warning",
                Stall = parts[1] == "write_stalled" ? "log" : null,
                Text = "",
            };
        }
    }

    /// <summary>Both states have the same alert.</summary>
    [Theory]
    [InlineData(600, 3, "unresponsive", "the hung process was restarted")]
    [InlineData(5, 60, "unreachable", "the member was only briefly unresponsive before it exited")]
    public void Of_states_that_say_as_much_the_one_that_lasted_is_kept(int frozen, int gone, string state, string because)
    {
        var rounds = new WatchedRounds();
        rounds.Watch(Reported.Healthy());
        rounds.Watch(Frozen(), frozen);
        rounds.Watch(WatchedRounds.Down(leader: 2, 1), gone);

        rounds.Newest.Cause.State.Should().Be(state, because);
        rounds.Newest.Faults.Should().ContainSingle(f => f.Endpoint == "m1:2379");
    }

    private static Round Frozen()
    {
        var all = new[] { ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status };
        return Reported.Cluster(
            [
                Reported.Endpoint(1, null, 3, [.. all.Select(o => (o, FailureReason.Timeout, "no response within 5 s"))]),
                Reported.Endpoint(2, Told.Status(2, 2)),
                Reported.Endpoint(3, Told.Status(3, 2)),
            ],
            verdicts: (1, EndpointState.Unresponsive, null));
    }
}
