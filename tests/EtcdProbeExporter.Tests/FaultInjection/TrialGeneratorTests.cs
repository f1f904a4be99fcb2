using EtcdProbeExporter.FaultInjection.Trials;
using EtcdProbeExporter.FaultInjection.Faults;

namespace EtcdProbeExporter.Tests.FaultInjection;

/// <summary>Tests the invariants of 3,000 generated trial plans.</summary>
public sealed class TrialGeneratorTests
{
    private static readonly TrialGenerator Generator = new(FaultCatalog.All, ["3.4", "3.5", "3.6", "3.7"], alerting: true);
    private static readonly IReadOnlyList<TrialPlan> Plans = [.. Enumerable.Range(0, 3000).Select(n => Generator.CreatePlan(7, n))];

    [Fact]
    public void Same_seed_generates_the_same_plans_and_another_seed_does_not()
    {
        Enumerable.Range(0, 50).Select(n => Generator.CreatePlan(7, n).ToString()).Should().Equal(Plans.Take(50).Select(p => p.ToString()));
        Enumerable.Range(0, 50).Select(n => Generator.CreatePlan(8, n).ToString()).Should()
            .NotEqual(Plans.Take(50).Select(p => p.ToString()));
    }

    [Fact]
    public void Every_fault_appears_in_at_least_one_plan_with_alerting()
    {
        Plans.SelectMany(p => p.Faults).Select(f => f.Fault).Distinct().Should().BeEquivalentTo(FaultCatalog.All);
        Plans.Where(p => p.HasAlerting).SelectMany(p => p.Faults).Select(f => f.Fault).Distinct().Should().BeEquivalentTo(FaultCatalog.All);
        Plans.Count(p => p.HasAlerting).Should().BeInRange(750, 1350);
    }

    [Fact]
    public void Agreement_plans_cover_every_fault_once()
    {
        var plans = FaultCatalog.All.Select((_, number) => Generator.CreateAgreementPlan(7, number)).ToList();

        plans.Select(p => p.Faults.Single().Fault).Should().Equal(FaultCatalog.All);
        plans.Concat(Plans.Where(p => p.HasAlerting)).Should().OnlyContain(p => p.ChecksAgreement);
    }

    [Fact]
    public void Every_plan_meets_the_requirements_of_its_faults() => Plans.Should().OnlyContain(p =>
        p.Faults.All(f => p.Cluster.MemberCount >= f.Fault.MinMembers
            && (f.Fault.SecurityModes.Count == 0 || f.Fault.SecurityModes.Contains(p.Cluster.Security))
            && (!f.Fault.UsesNamespaces || p.Cluster.UsesNamespaces)
            && (!f.Fault.NeedsLoopback || !p.Cluster.UsesNamespaces)
            && (!f.Fault.IsExclusive || p.Faults.Count == 1)
            && (f.Fault.InitialRelease == null || p.Cluster.Releases.All(r => r == f.Fault.InitialRelease)))
        && p.Faults.Select(f => f.Fault.Name).Distinct().Count() == p.Faults.Count
        && (!p.IsConcurrent || p.Cluster.MemberCount >= p.Faults.Count));

    [Fact]
    public void Alerting_plans_hold_faults_long_enough_for_alerts_to_fire() => Plans.Where(p => p.HasAlerting).Should().OnlyContain(p =>
        p.Faults.All(f => f.Duration >= TimeSpan.FromSeconds(p.Interval <= TimeSpan.FromSeconds(1) ? 30 : 55)));

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Run_of_two_or_more_trials_has_at_least_a_third_of_its_trials_at_the_defaults(bool onlyWithAlerting)
    {
        var plans = Plans.Where(p => p.HasAlerting || !onlyWithAlerting).ToList();

        Enumerable.Range(2, 500).Should().OnlyContain(
            n => 3 * plans.Take(n).Count(p => p.Interval == TrialPlan.DefaultInterval && p.Timeout == TrialPlan.DefaultTimeout) >= n);
    }

    /// <summary>A shortened fault would end before its expected alert can fire.</summary>
    [Fact]
    public void Momentary_fault_does_not_shorten_a_concurrent_fault() => Plans.Where(p => p.IsConcurrent).Should().OnlyContain(p =>
        p.Faults.All(f => f.Fault.IsMomentary || p.ConcurrentDuration >= f.Duration));

    [Fact]
    public void No_plan_uses_alerting_when_it_is_unavailable() =>
        Enumerable.Range(0, 100).Select(n => new TrialGenerator(FaultCatalog.All, ["3.5"], alerting: false).CreatePlan(7, n)).Should()
            .OnlyContain(
                p => !p.HasAlerting && p.Cluster.Releases.All(r => r == "3.5" || p.Faults.Any(f => f.Fault.InitialRelease != null)));
}
