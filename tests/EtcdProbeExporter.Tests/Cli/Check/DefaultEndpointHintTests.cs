using System.Text;
using EtcdProbeExporter.Cli;
using EtcdProbeExporter.Common.Files;

namespace EtcdProbeExporter.Tests.Cli.Check;

public sealed class DefaultEndpointHintTests
{
    private const string ServiceCommand = "etcd-probe-exporter check --config.file /etc/etcd-probe-exporter/clusters.yml";

    [Fact]
    public async Task Failed_check_without_endpoints_gives_the_command_for_the_service_file() =>
        (await RunAsync("check", ExitCode.Failure, ReadValidFile)).Should().ContainAll("127.0.0.1:2379", ServiceCommand);

    [Fact]
    public async Task User_who_may_not_read_the_service_file_gets_the_command_too() =>
        (await RunAsync("check", ExitCode.Failure, (_, _) => throw new UnauthorizedAccessException())).Should().Contain(ServiceCommand);

    [Fact]
    public async Task Host_without_the_service_gets_no_hint() =>
        (await RunAsync("check", ExitCode.Failure, (_, _) => throw new FileNotFoundException())).Should().BeEmpty();

    [Theory]
    [InlineData("check", ExitCode.Success, null)]
    [InlineData("check", ExitCode.Failure, "127.0.0.1:2379")]
    [InlineData("check --endpoints=127.0.0.1:2379", ExitCode.Failure, null)]
    [InlineData("check --config.file=/other.yml", ExitCode.Failure, null)]
    public async Task Check_that_passes_or_was_given_endpoints_gets_no_hint(string line, int exitCode, string? endpointsVariable) =>
        (await RunAsync(line, exitCode, ReadValidFile, endpointsVariable)).Should().BeEmpty();

    private static string ReadValidFile(string path, Encoding? encoding) => "clusters: [{ endpoints: [a:2379] }]";

    /// <summary>Returns the standard error of a check whose probes result in this exit code.</summary>
    private static async Task<string> RunAsync(string line, int exitCode, FileReader readFile, string? endpointsVariable = null)
    {
        using var error = new StringWriter();
        var environment =
            new CliEnvironment(TextWriter.Null, error, name => name == "ETCDCTL_ENDPOINTS" ? endpointsVariable : null, readFile);

        var result = await CommandLine.RunAsync(
            line.Split(' '), (_, _, _) => throw new InvalidOperationException(), (_, _, _) => Task.FromResult(exitCode), environment);

        result.Should().Be(exitCode);
        return error.ToString();
    }
}
