using EtcdProbeExporter.Harness.Exporter;

namespace EtcdProbeExporter.IntegrationTests.Hosting;

/// <summary>Tests that number formatting does not depend on the machine's locale.</summary>
public sealed class CultureTests
{
    [IcuFact]
    public async Task Generated_rules_are_identical_under_a_German_locale()
    {
        var germanLocale = new Dictionary<string, string>
        {
            ["DOTNET_SYSTEM_GLOBALIZATION_INVARIANT"] = "false",
            ["LC_ALL"] = "de_DE.UTF-8",
        };

        var (invariantResult, germanResult) =
            (await ExporterProcess.RunAsync(["rules"]), await ExporterProcess.RunAsync(["rules"], germanLocale));

        invariantResult.Output.Should().Contain("0.5");
        germanResult.Should().Be(invariantResult);
    }

    private sealed class IcuFactAttribute : Support.ToolFactAttribute
    {
        public IcuFactAttribute() => Skip ??= Directory.GetDirectories("/usr/lib", "*-linux-*")
            .Any(directory => Directory.GetFiles(directory, "libicuuc.so*").Length > 0) ? null : "requires libicu for culture data";
    }
}
