using EtcdProbeExporter.IntegrationTests.Alerting;
using EtcdProbeExporter.IntegrationTests.Cli;
using EtcdProbeExporter.IntegrationTests.Cli.CheckData;
using EtcdProbeExporter.IntegrationTests.Connections;
using EtcdProbeExporter.IntegrationTests.Kubernetes;
using EtcdProbeExporter.IntegrationTests.Membership;
using EtcdProbeExporter.IntegrationTests.Outages;
using EtcdProbeExporter.IntegrationTests.Rules;
using EtcdProbeExporter.IntegrationTests.Runbooks;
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
        nameof(PagingScorecardTests), nameof(PromtoolVariantTests), nameof(ProbeToPageTests), nameof(PromtoolRuleTests),
        nameof(NightScorecardTests), nameof(RunbookConnectionTests), nameof(RunbookRestoreTests), nameof(RunbookRemediationTests),
        nameof(SecuredRecoveryTests), nameof(VictoriaMetricsTests), nameof(DemoTests), nameof(RunbookMemberTests),
        nameof(OpenShiftChartTests), nameof(LongTermAlertingTests), nameof(RollbackTests), nameof(RunbookStartTests),
        nameof(RestoreTests), nameof(ClientRequestAlertTests), nameof(FaultTests), nameof(RunbookNodeTests),
        nameof(RunbookStatefulSetTests), nameof(RunbookHazardTests), nameof(AlertingTests), nameof(CheckDataHistoryTests),
        nameof(SecuredClusterTests),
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
