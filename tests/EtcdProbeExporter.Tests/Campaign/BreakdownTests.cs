using EtcdProbeExporter.Campaign.Client;
using EtcdProbeExporter.Campaign.Episodes;
using EtcdProbeExporter.Campaign.Exporters;

namespace EtcdProbeExporter.Tests.Campaign;

/// <summary>An episode that broke off says nothing only where the exporter had no part in it.</summary>
public sealed class BreakdownTests
{
    public static TheoryData<Exception, string, string?, string> Cases => new()
    {
        { new InvalidOperationException("3 members did not start\nlogs"), "", "3 members did not start", "" },
        { new TimeoutException("not repaired"), "", "not repaired", "" },
        { new EtcdRefusalException("no leader"), "", "no leader", "" },
        { new TimeoutException("not repaired"), "it has ended", null, "exporter: it has ended|trial aborted: not repaired" },
        { new ExporterFailureException("no answer", new TimeoutException()), "", null, "exporter: no answer" },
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
