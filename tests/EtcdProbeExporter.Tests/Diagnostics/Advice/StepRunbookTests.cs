using EtcdProbeExporter.Diagnostics.Model;

namespace EtcdProbeExporter.Tests.Diagnostics.Advice;

public sealed class StepRunbookTests
{
    [Fact]
    public void Cause_links_to_the_startup_runbook_exactly_if_its_step_names_it()
    {
        var causes = CauseDefinitionTests.Definitions.ToList();

        causes.Where(cause => cause.StepRunbook == Cause.StartupRunbook).Select(cause => (cause.Alert.Name, cause.Name)).Should()
            .NotBeEmpty().And.Equal(
                causes.Where(cause => cause.StepTemplate.Contains(Cause.StartupRunbook, StringComparison.Ordinal))
                    .Select(cause => (cause.Alert.Name, cause.Name)));
    }
}
