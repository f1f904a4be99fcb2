using EtcdProbeExporter.Commands;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Tests.Commands;

/// <summary>
/// The result of running a command line in-process. <see cref="Called"/> describes the hosted command that ran and its arguments, or the
/// addresses that a health check would query.
/// </summary>
internal sealed record CommandRun(int ExitCode, string Output, string Error, string? Called)
{
    public static async Task<CommandRun> OfAsync(
        string line, Dictionary<string, string>? variables = null, Func<string, string>? readFile = null)
    {
        using StringWriter output = new() { NewLine = "\n" };
        using StringWriter error = new() { NewLine = "\n" };
        var environment = new CliEnvironment(
            output, error, name => variables?.GetValueOrDefault(name), readFile ?? (_ => throw new FileNotFoundException()));
        var (code, called) = await OfAsync(line.Split(' ', StringSplitOptions.RemoveEmptyEntries), environment);
        return new CommandRun(code, output.ToString(), error.ToString(), called);
    }

    public static async Task<(int ExitCode, string? Called)> OfAsync(string[] args, CliEnvironment environment)
    {
        string? called = null;
        if (new ParsedLine(args) is { Verb: HealthCheckCommand } line && !args.Contains("--help"))
        {
            var call = new CommandCall(line, environment, Verb(_ => ""), Verb(_ => ""));
            return HealthCheckCommand.Load(call) is { } asked ? (0, $"healthcheck {string.Join(' ', asked.Web.ListenAddresses)}")
                : (call.Refuse(), null);
        }

        return (await CommandLine.RunAsync(args, Verb(_ => "run"), Verb(Check), environment), called);

        HostedVerb Verb(Func<ExporterConfiguration, string> name) => (loaded, _, _) =>
        {
            called = name(loaded.Configuration);
            return Task.FromResult(0);
        };

        static string Check(ExporterConfiguration configuration)
        {
            var endpoints = configuration.Clusters[0].Endpoints.Select(endpoint => endpoint.Label);
            return $"check {configuration.Check.Output} {string.Join(' ', endpoints)}";
        }
    }
}
