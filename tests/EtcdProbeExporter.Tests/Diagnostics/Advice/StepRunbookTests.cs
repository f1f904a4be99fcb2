using System.Reflection;
using EtcdProbeExporter.Diagnostics.Causes;

namespace EtcdProbeExporter.Tests.Diagnostics;

public sealed class StepRunbookTests
{
    [Fact]
    public void Cause_links_to_the_startup_runbook_exactly_if_its_step_names_it()
    {
        var causes = typeof(Cause).Assembly.GetTypes().Where(type => type.Namespace == typeof(Cause).Namespace)
            .SelectMany(type => type.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic))
            .Where(field => field.FieldType == typeof(Cause))
            .Select(field => (Cause)field.GetValue(null)!)
            .Union(EndpointCauses.All)
            .ToList();

        causes.Where(cause => cause.StepRunbook == Cause.StartupRunbook).Select(cause => (cause.Alert.Name, cause.Name)).Should()
            .NotBeEmpty().And.Equal(
                causes.Where(cause => cause.StepTemplate.Contains(Cause.StartupRunbook, StringComparison.Ordinal))
                    .Select(cause => (cause.Alert.Name, cause.Name)));
    }
}
