using System.Text;
using EtcdProbeExporter.Incidents.Journal;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Text;
using EtcdProbeExporter.Tests.Diagnostics;
using static EtcdProbeExporter.Tests.Diagnostics.SimulatedMember;

namespace EtcdProbeExporter.Tests.Incidents.Tracking;

/// <summary>Tests the minute after the repair of a slow disk, in which its row is still open.</summary>
public sealed class RepairedSlownessTests
{
    private static readonly SimulatedMember SlowDisk = new(0.6) { Metrics = SimulatedCluster.WithFsyncs(0.6) };

    private readonly SimulatedCluster _cluster = new();
    private readonly DateTimeOffset _repairedAt;

    public RepairedSlownessTests() => _repairedAt = _cluster.Run(90, SlowDisk, Healthy, Healthy)[^1].State.TakenAt;

    [Theory]
    [InlineData(true, "m3 is down.")]
    [InlineData(false, "m3 is down, and m1 has a slow disk.")]
    public void Disk_is_shown_next_to_a_dead_member_only_while_it_is_slow(bool isRepaired, string expected)
    {
        var leader = isRepaired ? Healthy : SlowDisk;
        _cluster.Run(25, leader, Healthy, Healthy);

        var diagnosis = _cluster.Run(15, leader, Healthy, Down)[^1];

        var incident = _cluster.Incident!;
        var row = IncidentRow.Create(incident, TimeFormat.FormatTimeOfDay).Single(row => row.Fault?.Cause == "slow_disk");
        row.Fault!.Until.Should().BeNull();
        row.Until.Should().Be(isRepaired ? _repairedAt : incident.KnownUntil);
        incident.Sentence.Should().StartWith(expected);
        (new ClusterReport(diagnosis) { Incidents = [incident] }.Changes is null).Should().Be(isRepaired);
        incident.WhatChanged.Should().NotBeEmpty();
    }

    [Fact]
    public void Restart_of_the_exporter_does_not_extend_the_row_beyond_the_repair()
    {
        var stoppedAt = _cluster.Run(40, Healthy, Healthy, Healthy)[^1].State.TakenAt;
        var line = new JournalLine { At = stoppedAt, Incident = _cluster.Incident };

        var restored = IncidentTracker.Default.Restore(JournalContent.Parse([Encoding.UTF8.GetString(line.ToBytes())]).Incidents);

        line.Incident!.HasOngoingFault.Should().BeTrue();
        restored.Incident!.Cause.Until.Should().Be(_repairedAt);
    }
}
