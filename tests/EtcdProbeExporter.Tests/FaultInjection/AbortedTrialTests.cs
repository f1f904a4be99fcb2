using EtcdProbeExporter.FaultInjection.Client;
using EtcdProbeExporter.FaultInjection.Trials;
using EtcdProbeExporter.FaultInjection.Exporters;

namespace EtcdProbeExporter.Tests.FaultInjection;

/// <summary>Tests that an aborted trial is inconclusive only if neither the exporter nor the harness caused the abort.</summary>
public sealed class AbortedTrialTests
{
    public static TheoryData<Exception, string, string?, string> Cases => new()
    {
        { new InvalidOperationException("3 members did not start\nlogs"), "", "3 members did not start", "" },
        { new TimeoutException("not repaired"), "", "not repaired", "" },
        { new EtcdGatewayException("no leader"), "", "no leader", "" },
        { new TimeoutException("not repaired"), "exited unexpectedly", null, "exporter: exited unexpectedly|trial aborted: not repaired" },
        { new ExporterFailureException("no response", new TimeoutException()), "", null, "exporter: no response" },
        { new KeyNotFoundException("incidents"), "", null, "test harness: KeyNotFoundException: incidents" },
        { new FormatException("line 3"), "", null, "test harness: FormatException: line 3" },
    };

    [Theory]
    [MemberData(nameof(Cases))]
    public void Aborted_trial_is_inconclusive_only_for_infrastructure_errors(
        Exception cause, string exporterFailure, string? inconclusiveReason, string misclassifications)
    {
        var aborted = AbortedTrial.FromException(cause, exporterFailure.Length > 0 ? [exporterFailure] : []);

        aborted.InconclusiveReason.Should().Be(inconclusiveReason);
        string.Join('|', aborted.Misclassifications).Should().Be(misclassifications);
    }
}
