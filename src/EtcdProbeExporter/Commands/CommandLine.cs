namespace EtcdProbeExporter.Commands;

/// <summary>
/// From arguments to an exit code. The parser only parses and never invokes, so it installs no signal handlers: those are the host's.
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
            // Left alone, it would end the process with SIGABRT and exit code 134 instead of the documented one.
            await environment.Error.WriteLineAsync($"crashed: {exception}");
            return ExitCode.Failure;
        }
    }
}
