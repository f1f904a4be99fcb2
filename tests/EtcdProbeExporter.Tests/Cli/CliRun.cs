using EtcdProbeExporter.Cli;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Tests.Cli;

/// <summary>
/// The result of running a command line in-process. <see cref="Called"/> describes the hosted command that ran and its arguments, or the
/// addresses that a health check would query.
/// </summary>
internal sealed record CliRun(int ExitCode, string Output, string Error, string? Called)
{
    public static async Task<CliRun> RunAsync(
        string line, Dictionary<string, string>? variables = null, FileReader? readFile = null)
    {
        using StringWriter output = new() { NewLine = "\n" };
        using StringWriter error = new() { NewLine = "\n" };
        var environment = new CliEnvironment(
            output, error, name => variables?.GetValueOrDefault(name), readFile ?? ((_, _) => throw new FileNotFoundException()));
        var (code, called) = await RunAsync(line.Split(' ', StringSplitOptions.RemoveEmptyEntries), environment);
        return new CliRun(code, output.ToString(), error.ToString(), called);
    }

    public static async Task<(int ExitCode, string? Called)> RunAsync(string[] args, CliEnvironment environment)
    {
        string? called = null;
        if (new ParsedCommandLine(args) is { Subcommand: HealthCheckCommand } line && !args.Contains("--help"))
        {
            var context = new CommandContext(line, environment, CreateStub(_ => ""), CreateStub(_ => ""));
            return HealthCheckCommand.LoadConfiguration(context) is { } loadedConfiguration
                ? (0, $"healthcheck {string.Join(' ', loadedConfiguration.Web.ListenAddresses)}")
                : (context.ReportErrors(), null);
        }

        return (await CommandLine.RunAsync(args, CreateStub(_ => "run"), CreateStub(DescribeCheck), environment), called);

        HostedCommand CreateStub(Func<ExporterConfiguration, string> name) => (loaded, _, _) =>
        {
            called = name(loaded.Configuration);
            return Task.FromResult(0);
        };

        static string DescribeCheck(ExporterConfiguration configuration)
        {
            var endpoints = configuration.Clusters[0].Endpoints.Select(endpoint => endpoint.Label);
            return $"check {configuration.Check.Output} {string.Join(' ', endpoints)}";
        }
    }
}
