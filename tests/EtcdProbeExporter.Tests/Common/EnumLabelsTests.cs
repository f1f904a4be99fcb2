using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Tests.Common;

/// <summary>
/// Pins the label values that users' dashboards, alerts and scripts depend on, so that renaming an enum member cannot change them.
/// </summary>
public sealed class EnumLabelsTests
{
    [Fact]
    public void Endpoint_states() => Labels<EndpointState>().Should().Be(
        "healthy slow write_stalled apply_stalled read_stalled watch_stalled defragmenting unresponsive unreachable tls_error unauthorized "
            + "no_leader no_space corrupt learner foreign unknown");

    [Fact]
    public void Failure_reasons() => Labels<FailureReason>().Should().Be(
        "timeout dns connect tls unauthenticated permission_denied no_leader leader_changed no_space corrupt learner too_many_requests "
            + "unavailable cluster_mismatch protocol internal other");

    [Fact]
    public void Operations() => Labels<ProbeOperation>().Should().Be("put get get_local status watch lease");

    [Fact]
    public void Reasons_of_skipped_slots() => Labels<SkipReason>().Should().Be("in_flight quota_guard alarm paused");

    [Fact]
    public void Kinds_of_endpoints() => Labels<EndpointKind>().Should().Be("member gateway proxy compatible");

    [Fact]
    public void Places_where_a_member_hangs() =>
        Labels<StallSite>().Should().Be("log apply defragmentation database disk backend unclear");

    [Fact]
    public void Split_brain_states() => Labels<SplitBrainState>().Should().Be("none stale_leader suspected confirmed");

    [Fact]
    public void Violations() => Labels<ViolationKind>().Should().Be(
        "stale_linearizable_read lost_write revision_regression term_regression revision_divergence hash_mismatch");

    [Fact]
    public void Severities() =>
        Labels<Severity>().Should().Be("critical warning info none");

    [Fact]
    public void Parts_of_the_exporter() => Labels<ExporterPart>().Should().Be(
        "probe watch round link discovery hash witness backup scrape page reload history");

    private static string Labels<T>()
        where T : struct, Enum => string.Join(' ', EnumLabels.All<T>().Select(member => member.Label()));
}
