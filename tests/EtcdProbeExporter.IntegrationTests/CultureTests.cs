using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>Tests that number formatting does not depend on the machine's locale.</summary>
[Trait("NeedsEtcd", "no")]
public sealed class CultureTests
{
    [IcuFact]
    public async Task Rules_have_no_decimal_commas_where_the_runtime_is_told_to_follow_the_machine()
    {
        var german = new Dictionary<string, string> { ["DOTNET_SYSTEM_GLOBALIZATION_INVARIANT"] = "false", ["LC_ALL"] = "de_DE.UTF-8" };

        var (usual, there) = (await ExporterProcess.RunAsync(["rules"]), await ExporterProcess.RunAsync(["rules"], german));

        usual.Output.Should().Contain("0.5");
        there.Should().Be(usual);
    }

    private sealed class IcuFactAttribute : FactAttribute
    {
        public IcuFactAttribute() => Skip = Directory.GetDirectories("/usr/lib", "*-linux-*")
            .Any(folder => Directory.GetFiles(folder, "libicuuc.so*").Length > 0) ? null : "requires libicu for culture data";
    }
}
