using EtcdProbeExporter.FaultInjection.Remediation;
using EtcdProbeExporter.FaultInjection.Faults;
using EtcdProbeExporter.FaultInjection.Trials;

namespace EtcdProbeExporter.Tests.FaultInjection;

[Trait("Run", "all")]
public sealed class RemediationTrialGeneratorTests
{
    private static readonly RemediationTrialGenerator Generator = new(RemediationFaults.All, ["3.4", "3.5", "3.6", "3.7"]);

    [Fact]
    public void Same_seed_generates_the_same_plans_and_another_seed_does_not()
    {
        string[] CreatePlans(int seed) => [.. Enumerable.Range(0, 50).Select(n => Generator.CreatePlan(seed, n).ToString())];

        CreatePlans(7).Should().Equal(CreatePlans(7)).And.NotEqual(CreatePlans(8));
    }

    [Fact]
    public void Twelve_seeds_cover_every_single_fault_and_every_pair()
    {
        var plans = Enumerable.Range(0, 12)
            .SelectMany(seed => Enumerable.Range(0, 300).Select(n => Generator.CreatePlan(seed, n).Trial)).ToList();

        plans.Where(p => p.Faults.Count == 1).Select(p => p.Faults[0].Fault).Distinct().Should().BeEquivalentTo(RemediationFaults.All);
        plans.Where(p => p.Faults.Count == 2).Select(p => FormatPair(p.Faults[0].Fault, p.Faults[1].Fault)).Distinct()
            .Order(StringComparer.Ordinal).Should()
            .Equal(Generator.Pairs.Select(p => FormatPair(p.First, p.Second)).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Every_plan_meets_the_requirements_of_its_faults() =>
        Enumerable.Range(0, 2000).Select(n => Generator.CreatePlan(3, n).Trial).Should().OnlyContain(p => p.Faults.All(f =>
            p.Cluster.MemberCount >= f.Fault.MinMembers
            && (f.Fault.SecurityModes.Count == 0 || f.Fault.SecurityModes.Contains(p.Cluster.Security))
            && (!f.Fault.UsesNamespaces || p.Cluster.UsesNamespaces)
            && (!f.Fault.NeedsLoopback || !p.Cluster.UsesNamespaces)
            && (f.Fault.InitialRelease == null || p.Cluster.Releases.All(r => r == f.Fault.InitialRelease))));

    [Fact]
    public void Run_of_any_length_has_at_least_a_third_of_its_trials_at_the_defaults()
    {
        var plans = Enumerable.Range(0, 300).Select(n => Generator.CreatePlan(3, n).Trial).ToList();

        Enumerable.Range(1, plans.Count).Should().OnlyContain(
            n => 3 * plans.Take(n).Count(p => p.Interval == TrialPlan.DefaultInterval && p.Timeout == TrialPlan.DefaultTimeout) >= n);
    }

    [Fact]
    public void First_sixty_trials_include_every_scenario_alone() =>
        Enumerable.Range(0, 60).Select(n => Generator.CreatePlan(3, n).Trial).Where(p => p.Faults.Count == 1).Select(p => p.Faults[0].Fault)
            .Should().Contain(RemediationFaults.All.Where(f => f.IsScenario));

    private static string FormatPair(Fault one, Fault other) =>
        string.Join(" and ", new[] { one.Name, other.Name }.Order(StringComparer.Ordinal));
}
