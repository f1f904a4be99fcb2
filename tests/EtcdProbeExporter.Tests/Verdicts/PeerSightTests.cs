using System.Text;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Tests.Verdicts;

/// <summary>Tests whether peer traffic shows that a member that serves no clients is alive.</summary>
public sealed class PeerSightTests
{
    /// <summary>The lines are in etcd's format. Connection keep-alive traffic is attributed to sender 0.</summary>
    [Fact]
    public void What_was_received_is_read_by_the_id_of_who_sent_it()
    {
        var reader = new MemberReading.Reader();
        string[] lines =
        [
            "etcd_disk_wal_fsync_duration_seconds_count 1",
            "# TYPE etcd_network_peer_received_bytes_total counter",
            "etcd_network_peer_received_bytes_total{From=\"0\"} 160",
            "etcd_network_peer_received_bytes_total{From=\"2ea1df5ab\"} 1.724e+03",
            "etcd_network_peer_received_bytes_total{",
            "etcd_network_peer_sent_bytes_total{To=\"9\"} 1",
        ];

        lines.ToList().ForEach(line => reader.Add(Encoding.UTF8.GetBytes(line)));

        reader.Read(TimeSpan.Zero)!.ReceivedFromPeers.Should()
            .Equal(new Dictionary<ulong, double> { [0] = 160, [0x2ea1df5ab] = 1724 });
    }

    /// <param name="by">The member whose traffic from member 1 is sampled.</param>
    /// <param name="leader">The leader that the sampled member reports.</param>
    /// <param name="seconds">The time between the two samples.</param>
    /// <param name="more">The bytes received between the two samples.</param>
    /// <param name="isAlive">The expected result.</param>
    [Theory]
    [InlineData(2, 2, 1.0, 300, true)]
    [InlineData(2, 2, 1.0, 0, null)]
    [InlineData(2, 2, 2.0, 0, false)]
    [InlineData(2, 1, 2.0, 0, false)]
    [InlineData(2, 0, 2.0, 0, null)]
    [InlineData(2, 0, 4.0, 0, false)]
    [InlineData(2, 3, 4.0, 0, null)]
    public void A_leader_hears_all_and_the_others_hear_the_leader(ulong by, ulong leader, double seconds, double more, bool? isAlive)
    {
        var silent = new EndpointVerdict(Reported.Endpoint(1, null), EndpointState.Unresponsive) { Entered = TimeSpan.FromSeconds(10) };
        var before = Reading(9, 50);
        var first = Reading(10, 100);

        new PeerSight([before]).IsAlive(silent).Should().BeNull("the sample predates the outage");
        new PeerSight([before, first, Reading(10 + seconds, 100 + more)]).IsAlive(silent).Should().Be(isAlive);

        // Traffic arrived earlier but has stopped.
        new PeerSight([first, Reading(12, 200), Reading(14, 200)]).IsAlive(silent).Should().NotBe(true);

        PeerReading Reading(double at, double received) =>
            new(TimeSpan.FromSeconds(at), by, leader, new Dictionary<ulong, double> { [1] = received });
    }
}
