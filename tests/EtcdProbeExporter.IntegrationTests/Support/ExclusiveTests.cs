namespace EtcdProbeExporter.IntegrationTests.Support;

/// <summary>
/// Tests that use every CPU run sequentially after all other tests. In parallel, they would distort each other's measurements and starve
/// the members of other tests. Tests that expect no finding at all, or a slow disk as the cause at one moment, run here too. The load
/// of other tests can delay puts and metrics responses.
/// </summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class ExclusiveTests
{
    public const string Name = "exclusive";
}
