using EtcdProbeExporter.Generator;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

[Trait("Run", "quick")]
public sealed class GeneratedManifestTests
{
    [HelmFact]
    public void Files_generated_from_the_chart_are_current() =>
        GeneratedFiles.All.Where(file => file.NeedsHelm).Should().NotBeEmpty().And.AllSatisfy(file =>
            File.ReadAllText(file.FullPath).Should().Be(file.Generate(), "./eng/generate.sh must be run to update {0}", file.Path));
}
