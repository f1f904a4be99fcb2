using EtcdProbeExporter.Campaign.Episodes;
using EtcdProbeExporter.Campaign.Faults;

namespace EtcdProbeExporter.Tests.Campaign;

/// <summary>Tests the invariants of 1,000 generated trial plans.</summary>
public sealed class DrawTests
{
    private static readonly Draw Draw = new(Catalogue.All, ["3.4", "3.5", "3.6", "3.7"], alerting: true);
    private static readonly IReadOnlyList<EpisodePlan> Plans = [.. Enumerable.Range(0, 1000).Select(n => Draw.Episode(7, n))];

    [Fact]
    public void The_same_seed_draws_the_same_episodes_and_another_others()
    {
        Enumerable.Range(0, 50).Select(n => Draw.Episode(7, n).ToString()).Should().Equal(Plans.Take(50).Select(p => p.ToString()));
        Enumerable.Range(0, 50).Select(n => Draw.Episode(8, n).ToString()).Should().NotEqual(Plans.Take(50).Select(p => p.ToString()));
    }

    [Fact]
    public void Every_fault_is_drawn_and_with_alerting_too()
    {
        Plans.SelectMany(p => p.Faults).Select(f => f.Fault).Distinct().Should().BeEquivalentTo(Catalogue.All);
        Plans.Where(p => p.Alerting).SelectMany(p => p.Faults).Select(f => f.Fault).Distinct().Should().BeEquivalentTo(Catalogue.All);
        Plans.Count(p => p.Alerting).Should().BeInRange(250, 450);
    }

    [Fact]
    public void No_fault_is_done_where_it_cannot_be() => Plans.Should().OnlyContain(p =>
        p.Faults.All(f => p.Cluster.Members >= f.Fault.LeastMembers
            && (f.Fault.Securities.Count == 0 || f.Fault.Securities.Contains(p.Cluster.Security))
            && (!f.Fault.Namespaced || p.Cluster.Namespaced)
            && (!f.Fault.OnLoopback || !p.Cluster.Namespaced)
            && (!f.Fault.Alone || p.Faults.Count == 1)
            && (f.Fault.Release == null || p.Cluster.Releases.All(r => r == f.Fault.Release)))
        && p.Faults.Select(f => f.Fault.Name).Distinct().Count() == p.Faults.Count
        && (!p.Together || p.Cluster.Members >= p.Faults.Count));

    [Fact]
    public void An_alert_has_the_time_to_come() => Plans.Where(p => p.Alerting).Should().OnlyContain(p =>
        p.Interval <= TimeSpan.FromSeconds(1) && p.Faults.All(f => f.Hold >= TimeSpan.FromSeconds(30)));

    /// <summary>In seed 108, trial 99, a ticket was missed because a partition lasted a third of the time that the alert needs.</summary>
    [Fact]
    public void What_is_over_at_once_does_not_shorten_what_is_done_beside_it() => Plans.Where(p => p.Together).Should().OnlyContain(p =>
        p.Faults.All(f => f.Fault.Momentary || p.HoldOfAll >= f.Hold));

    [Fact]
    public void Without_alerting_at_hand_none_is_drawn() =>
        Enumerable.Range(0, 100).Select(n => new Draw(Catalogue.All, ["3.5"], alerting: false).Episode(7, n)).Should()
            .OnlyContain(p => !p.Alerting && p.Cluster.Releases.All(r => r == "3.5" || p.Faults.Any(f => f.Fault.Release != null)));
}
