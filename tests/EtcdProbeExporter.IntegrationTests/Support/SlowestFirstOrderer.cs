using EtcdProbeExporter.IntegrationTests.Alerting;
using EtcdProbeExporter.IntegrationTests.Cli;
using EtcdProbeExporter.IntegrationTests.Connections;
using EtcdProbeExporter.IntegrationTests.Degradation;
using EtcdProbeExporter.IntegrationTests.Deploy;
using EtcdProbeExporter.IntegrationTests.Hosting;
using EtcdProbeExporter.IntegrationTests.Kubernetes;
using EtcdProbeExporter.IntegrationTests.Membership;
using EtcdProbeExporter.IntegrationTests.Outages;
using EtcdProbeExporter.IntegrationTests.Probing;
using EtcdProbeExporter.IntegrationTests.Rules;
using EtcdProbeExporter.IntegrationTests.Runbooks;
using EtcdProbeExporter.IntegrationTests.Web;
using Xunit.Sdk;
using Xunit.v3;

namespace EtcdProbeExporter.IntegrationTests.Support;

/// <summary>
/// Starts the slowest test classes first. The tests of a class run sequentially, so a slow class that starts last leaves the machine mostly
/// idle.
/// </summary>
public sealed class SlowestFirstOrderer : ITestCollectionOrderer
{
    private static readonly string[] SlowTestClasses =
    [
        nameof(PromtoolVariantTests), nameof(PromtoolRuleTests), nameof(PagingScorecardTests), nameof(OpenShiftChartTests),
        nameof(DemoTests), nameof(RunbookConnectionTests), nameof(RunbookSplitBrainTests),
        nameof(AlertingTests), nameof(DiskAlertingTests), nameof(StallTests), nameof(RestoreTests),
        nameof(SecuredRecoveryTests), nameof(FaultTests), nameof(RunbookRemediationTests), nameof(RunbookRestoreTests),
        nameof(LongTermAlertingTests), nameof(PersistentSlowDiskTests), nameof(MemberMetricsTests),
        nameof(SecuredClusterTests), nameof(AlarmTests), nameof(LivenessTests), nameof(RunbookMemberTests), nameof(SecretRotationTests),
        nameof(StarvedWatchTests), nameof(CorruptionTests), nameof(MembershipTests), nameof(UpgradeTests), nameof(ProxyOutageTests),
        nameof(ChartTests), nameof(IncidentTests), nameof(VictoriaMetricsTests), nameof(ScrapeTests), nameof(WatchTests),
        nameof(RunbookCommandTests), nameof(DiscoveryTests), nameof(ContainerTests), nameof(CheckTests), nameof(RollbackTests),
    ];

    public IReadOnlyCollection<T> OrderTestCollections<T>(IReadOnlyCollection<T> testCollections)
        where T : ITestCollection => [.. testCollections.OrderBy(collection => GetRank(collection.TestCollectionDisplayName))];

    private static int GetRank(string collectionName)
    {
        // xUnit names the collection of a class "Test collection for NAMESPACE.CLASS (id: HASH)".
        var index = Array.FindIndex(SlowTestClasses, name => collectionName.Contains($".{name} (", StringComparison.Ordinal));
        return index < 0 ? SlowTestClasses.Length : index;
    }
}
