namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>
/// The tests that render manifests run one at a time. helm and kubectl are CPU-bound, so several at once would starve the etcd members of
/// other tests.
/// </summary>
[CollectionDefinition(Name)]
public sealed class ManifestTests
{
    public const string Name = "manifests";
}
