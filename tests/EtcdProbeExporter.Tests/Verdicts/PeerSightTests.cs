using System.Text;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Tests.Verdicts;

/// <summary>Whether a member lives that answers no client, by what another one hears of it.</summary>
public sealed class PeerSightTests
{
    /// <summary>As etcd writes them; what holds a connection open comes from 0.</summary>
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

    /// <param name="by">Who is asked of member 1.</param>
    /// <param name="leader">Whom that one follows.</param>
    /// <param name="seconds">Between two readings.</param>
    /// <param name="more">What has come meanwhile.</param>
    /// <param name="isAlive">What that shows.</param>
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

        new PeerSight([before]).IsAlive(silent).Should().BeNull("it answered clients then");
        new PeerSight([before, first, Reading(10 + seconds, 100 + more)]).IsAlive(silent).Should().Be(isAlive);

        // It was heard before, and is no more.
        new PeerSight([first, Reading(12, 200), Reading(14, 200)]).IsAlive(silent).Should().NotBe(true);

        PeerReading Reading(double at, double received) =>
            new(TimeSpan.FromSeconds(at), by, leader, new Dictionary<ulong, double> { [1] = received });
    }
}
