using System.Reflection;
using EtcdProbeExporter.Diagnostics.Causes;

namespace EtcdProbeExporter.Tests.Diagnostics.Causes;

/// <summary>Checks the hand-written lists of causes. The compiler cannot detect a cause that is missing or can never be selected.</summary>
public sealed class CausePriorityTests
{
    [Fact]
    public void Every_endpoint_cause_is_in_the_priority_list_exactly_once() =>
        AssertEachCauseIsListedOnce(typeof(EndpointCauses), EndpointCauses.All);

    [Fact]
    public void Every_cluster_cause_is_listed_exactly_once() => AssertEachCauseIsListedOnce(typeof(ClusterCauses), ClusterCauses.All);

    [Fact]
    public void No_endpoint_cause_follows_the_fallback_for_its_state()
    {
        var fallbacks = new List<Cause>();
        foreach (var cause in EndpointCauses.All.Where(cause => cause.State is not null))
        {
            fallbacks.Where(fallback => Overlaps(fallback, cause)).Select(fallback => fallback.Name).Should()
                .BeEmpty("a fallback that precedes {0} would be selected instead", cause.Name);
            if (cause.Condition is null)
            {
                fallbacks.Add(cause);
            }
        }

        fallbacks.Should().NotBeEmpty();
    }

    private static bool Overlaps(Cause first, Cause second) => first.State == second.State
        && (first.StallLocations.Count == 0 || second.StallLocations.Count == 0
            || first.StallLocations.Intersect(second.StallLocations).Any());

    private static void AssertEachCauseIsListedOnce(Type declaringType, IReadOnlyList<Cause> listed)
    {
        var fields = declaringType.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)
            .Where(field => field.FieldType == typeof(Cause)).ToList();

        foreach (var field in fields)
        {
            listed.Count(cause => ReferenceEquals(cause, field.GetValue(null))).Should().Be(1, "{0} is declared", field.Name);
        }

        listed.Should().NotBeEmpty().And.NotContainNulls().And.HaveSameCount(fields);
    }
}
