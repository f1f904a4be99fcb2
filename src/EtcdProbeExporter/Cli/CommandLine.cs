using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Cli;

/// <summary>
/// Parses the arguments, runs the selected subcommand and returns its exit code. System.CommandLine is used only for parsing, so it does
/// not install signal handlers that would conflict with the exporter's own.
/// </summary>
internal static class CommandLine
{
    public static async Task<int> RunAsync(
        string[] args, HostedCommand serve, HostedCommand check, CliEnvironment environment, CancellationToken cancellationToken = default)
    {
        var parsed = new ParsedCommandLine(args);
        var context = new CommandContext(parsed, environment, serve, check);
        try
        {
            if (parsed.HasSwitch("--help"))
            {
                return context.WriteResult(parsed.ExplicitSubcommand?.Help ?? HelpText.MainPage);
            }

            if (parsed.HasSwitch("--version"))
            {
                return context.WriteResult($"{BuildInformation.Current}\n");
            }

            return await parsed.Subcommand.RunAsync(context, cancellationToken);
        }
        catch (OutputFailedException e)
        {
            return context.Fail($"cannot write to standard output: {e.Message}");
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            await environment.Error.WriteAsync(parsed.Subcommand is RunCommand ? "" : "interrupted\n", CancellationToken.None);
            return parsed.Subcommand is RunCommand ? ExitCode.Success : ExitCode.Failure;
        }
        catch (Exception exception)
        {
            // An unhandled exception would abort the process with exit code 134 (SIGABRT) instead of the documented code.
            await environment.Error.WriteLineAsync($"crashed: {exception}", CancellationToken.None);
            return ExitCode.Failure;
        }
    }
}
