using EtcdProbeExporter.Campaign.Client;
using EtcdProbeExporter.Campaign.Episodes;
using EtcdProbeExporter.Campaign.Exporters;

namespace EtcdProbeExporter.Tests.Campaign;

/// <summary>Tests that an aborted trial is inconclusive only if neither the exporter nor the harness caused the abort.</summary>
public sealed class BreakdownTests
{
    public static TheoryData<Exception, string, string?, string> Cases => new()
    {
        { new InvalidOperationException("3 members did not start\nlogs"), "", "3 members did not start", "" },
        { new TimeoutException("not repaired"), "", "not repaired", "" },
        { new EtcdRefusalException("no leader"), "", "no leader", "" },
        { new TimeoutException("not repaired"), "exited unexpectedly", null, "exporter: exited unexpectedly|trial aborted: not repaired" },
        { new ExporterFailureException("no response", new TimeoutException()), "", null, "exporter: no response" },
        { new KeyNotFoundException("incidents"), "", null, "test harness: KeyNotFoundException: incidents" },
        { new FormatException("line 3"), "", null, "test harness: FormatException: line 3" },
    };

    [Theory]
    [MemberData(nameof(Cases))]
    public void What_it_is_worth(Exception cause, string problem, string? says, string misjudged)
    {
        var breakdown = Breakdown.Of(cause, problem.Length > 0 ? [problem] : []);

        breakdown.Void.Should().Be(says);
        string.Join('|', breakdown.Misjudged).Should().Be(misjudged);
    }
}
