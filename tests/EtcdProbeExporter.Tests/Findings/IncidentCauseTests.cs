using System.Globalization;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Tests.Findings;

/// <summary>Which of several faults explains the others.</summary>
public sealed class IncidentCauseTests
{
    /// <summary>
    /// Faults by endpoint, state, when they began and how long they took, negative while they go on; the first is the cause's. An alert in
    /// place of a state concerns the cluster; a level behind it all is another than warning.
    /// </summary>
    [Theory]
    [InlineData("b unreachable", "a no_leader 0 2", "b unreachable 5 9", "what is specific explains what is vague")]
    [InlineData("b unreachable", "a slow 0 2", "b unreachable 30 9", "half a minute later still")]
    [InlineData("a slow", "a slow 0 60", "b unreachable 31 9", "what begins later did not cause it")]
    [InlineData("b unreachable", "a slow 0 60", "b unreachable 31 -9", "it is so now")]
    [InlineData("b unreachable", "a slow 0 60", "b unreachable 90 60", "it lasted as long")]
    [InlineData("a write_stalled", "a slow 0 600", "a write_stalled 120 60", "the same member, known better")]
    [InlineData("a slow", "a slow 0 600", "a unreachable 300 5", "it was restarted for being slow")]
    [InlineData("b write_stalled", "a slow 0 600", "b write_stalled 120 60 critical", "it matters more")]
    [InlineData("a unreachable", "a unreachable 0 2", "b unreachable 1 9", "the first of two alike")]
    [InlineData("b no_leader", "a no_leader 0 2", "b no_leader 1 9", "who goes on without a leader was cut off")]
    [InlineData("b no_leader", "a unreachable 0 1", "b no_leader 2 32", "the other was back, and the cluster had a leader")]
    [InlineData("a unreachable", "a unreachable 0 1", "b no_leader 2 10", "that may be the election")]
    [InlineData("a unreachable", "a unreachable 0 1", "a no_leader 2 60", "it is still coming back")]
    [InlineData("a slow", "- EtcdNoLeader 0 9", "a slow 3 1", "what can only follow is no cause")]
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
    [InlineData(600, 3, "unresponsive", "somebody restarted the process that hung")]
    [InlineData(5, 60, "unreachable", "it had only taken a while to fall")]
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
                Reported.Endpoint(1, null, 3, [.. all.Select(o => (o, FailureReason.Timeout, "no answer within 5 s"))]),
                Reported.Endpoint(2, Told.Status(2, 2)),
                Reported.Endpoint(3, Told.Status(3, 2)),
            ],
            verdicts: (1, EndpointState.Unresponsive, null));
    }
}
