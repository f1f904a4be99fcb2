using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Diagnostics.Checks.Data;

public sealed class RestoreFindingTests
{
    [Theory]
    [InlineData(2050, 2032, WriteMode.Put, "probes' own writes can explain")]
    [InlineData(2050, 2032, WriteMode.Commit, "data volume is mounted")]
    [InlineData(9000, 8000, WriteMode.Put, "data volume is mounted")]
    [InlineData(100, 3, WriteMode.Put, "data volume is mounted")]
    internal void Rollback_is_attributed_to_the_probes_only_if_they_write_that_much(long before, long after, WriteMode mode, string step)
    {
        var state = TestClusters.Healthy();

        var diagnosis = Diagnosis.Diagnose(state with
        {
            Probes = state.Probes with { WriteMode = mode },
            Restores = [new(state.TakenAt, new(7, 2, before, after))],
        });

        diagnosis.MostUrgent!.Headline.Should().Be($"The cluster's revision went back from {before} to {after}");
        diagnosis.FirstStep!.Text.Should().ContainAll(step, "stop its clients").And.NotContainAny("lost", "gone");
    }
}
