namespace EtcdProbeExporter.Commands;

/// <summary>
/// Parses the arguments, runs the selected subcommand and returns its exit code. System.CommandLine is used only for parsing, so it does
/// not install signal handlers that would conflict with the exporter's own.
/// </summary>
internal static class CommandLine
{
    public static async Task<int> RunAsync(
        string[] args, HostedVerb serve, HostedVerb check, CliEnvironment environment, CancellationToken cancellationToken = default)
    {
        var line = new ParsedLine(args);
        var call = new CommandCall(line, environment, serve, check);
        try
        {
            return line.Has("--help") ? call.Answer(line.NamedVerb?.Help ?? HelpText.Page)
                : line.Has("--version") ? call.Answer($"{BuildInformation.Current}\n")
                : await line.Verb.RunAsync(call, cancellationToken);
        }
        catch (OutputFailedException e)
        {
            return call.Fail($"cannot write to standard output: {e.Message}");
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            await environment.Error.WriteAsync(line.Verb is RunCommand ? "" : "interrupted\n");
            return line.Verb is RunCommand ? ExitCode.Success : ExitCode.Failure;
        }
        catch (Exception exception)
        {
            // An unhandled exception would abort the process with exit code 134 (SIGABRT) instead of the documented code.
            await environment.Error.WriteLineAsync($"crashed: {exception}");
            return ExitCode.Failure;
        }
    }
}
