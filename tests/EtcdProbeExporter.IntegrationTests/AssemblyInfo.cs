using EtcdProbeExporter.IntegrationTests.Support;

// The tests start processes and mostly wait in real time. More than five at once overload a machine with two cores.
[assembly: CollectionBehavior(MaxParallelThreads = 5)]
[assembly: TestCollectionOrderer(
    "EtcdProbeExporter.IntegrationTests.Support." + nameof(SlowestFirstOrderer), "EtcdProbeExporter.IntegrationTests")]
