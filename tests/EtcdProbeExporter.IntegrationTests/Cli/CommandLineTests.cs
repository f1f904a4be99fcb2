using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Cli;

/// <summary>Tests the exit codes and error messages of the binary.</summary>
[Trait("Run", "quick")]
public sealed class CommandLineTests
{
    [ToolFact]
    public async Task Invalid_config_file_reports_all_errors_at_once()
    {
        await using var file = new ConfigurationFile("""
            clusters:
              - name: a
                endpoints: [10.0.0.1:99999]
                probe: { intervall: 5s, key_prefix: /registry/x }
            """);

        var (code, output, errors) = await ExporterProcess.RunAsync(["--config.file", file.Path]);

        (code, output).Should().Be((2, ""));
        errors.Should().ContainAll("99999", "intervall", "interval", "key_prefix", "/registry/x").And.NotContain("   at ");
    }

    [ToolFact]
    public async Task Version_help_and_check_config_with_a_valid_config_exit_with_0()
    {
        foreach (var arguments in new string[][] { ["--version"], ["--help"], ["check-config", "--endpoints", "10.0.0.1:2379"] })
        {
            var (code, output, errors) = await ExporterProcess.RunAsync(arguments);

            code.Should().Be(0, errors);
            output.Should().NotBeEmpty();
        }
    }

    [ToolFact]
    public async Task Healthcheck_requires_a_running_exporter_but_not_etcd()
    {
        var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", $"127.0.0.1:{Ports.Next()}", "--probe.interval", "1s", "--probe.timeout", "1s"]);
        var address = $"127.0.0.1:{exporter.Port}";
        (await ExporterProcess.RunAsync(["healthcheck", "--web.listen-address", address])).ExitCode.Should().Be(0);

        await exporter.DisposeAsync();
        var (code, output, errors) = await ExporterProcess.RunAsync(["healthcheck", "--web.listen-address", address]);

        (code, output).Should().Be((1, ""));
        errors.Should().Contain($"request to http://{address}/-/healthy failed").And.NotContain("   at ");
    }
}
