using System.Reflection;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Model;

namespace EtcdProbeExporter.Tests.Diagnostics;

/// <summary>Checks the hand-written lists of causes. The compiler cannot detect a cause that is missing or can never be selected.</summary>
public sealed class CausePriorityTests
{
    [Fact]
    public void Every_cause_is_in_the_catalog_exactly_once()
    {
        var listed = CauseDefinitionTests.Definitions.ToList();
        var fields = typeof(Cause).Assembly.GetTypes()
            .SelectMany(type => type.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic))
            .Where(field => field.FieldType == typeof(Cause)).ToList();

        foreach (var field in fields)
        {
            listed.Count(cause => ReferenceEquals(cause, field.GetValue(null))).Should().Be(1, "{0} is declared", field.Name);
        }

        listed.Should().NotBeEmpty().And.NotContainNulls().And.HaveSameCount(fields);
    }

    [Fact]
    public void No_endpoint_cause_follows_the_fallback_for_its_state()
    {
        var fallbacks = new List<Cause>();
        foreach (var cause in CauseCatalog.Endpoint.Where(cause => cause.State is not null))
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
}
