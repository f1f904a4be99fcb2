using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.FaultInjection.Remediation;
using EtcdProbeExporter.Tests.Diagnostics;

namespace EtcdProbeExporter.Tests.FaultInjection;

/// <summary>Checks that the automated remediation test understands every step that the exporter can show.</summary>
[Trait("Run", "all")]
public sealed class RemediationExecutorTests
{
    private static readonly IReadOnlyList<Cause> Causes = [.. CauseDefinitionTests.Definitions];

    [Fact]
    public void Every_step_that_changes_something_is_supported() =>
        Causes.Select(c => new ReportedStep(c.Action.Label(), c.Target.Label(), null)).Where(step => !step.IsPassive)
            .Should().NotBeEmpty().And.OnlyContain(step => RemediationExecutor.Supports(step.Action, step.Target));

    [Fact]
    public void Every_disruptive_step_and_no_other_is_recognized_from_its_text() => Causes.Select(c => (
            c.Name, IsRecognized: ReportedStep.FromText("a:1", c.StepTemplate).IsDisruptive, c.IsDisruptive))
        .Should().Contain(c => c.IsDisruptive).And.OnlyContain(c => c.IsRecognized == c.IsDisruptive);
}
