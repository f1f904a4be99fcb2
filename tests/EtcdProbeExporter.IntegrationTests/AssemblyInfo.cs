using EtcdProbeExporter.IntegrationTests.Support;
using Xunit.v3;

// The tests start processes and mostly wait in real time. More than seven at once overload a machine with two cores.
[assembly: Parallelization(MaxThreads = 7)]
[assembly: TestCollectionOrderer<SlowestFirstOrderer>]
