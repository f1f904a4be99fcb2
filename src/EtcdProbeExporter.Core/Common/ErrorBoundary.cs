namespace EtcdProbeExporter.Common;

/// <summary>Contains the unexpected exceptions of one unit of work, and reports them with its component and description.</summary>
internal sealed record ErrorBoundary(InternalErrorReporter Errors, ExporterComponent Component, string Description)
{
    /// <summary>Reports an unexpected exception that the caller caught.</summary>
    public void Report(Exception exception) => Errors.Report(Component, Description, exception);

    /// <summary>
    /// Runs an operation and reports any exception instead of throwing it. Only cancellation through <paramref name="cancellationToken"/>
    /// propagates.
    /// </summary>
    public async Task RunAsync(Func<CancellationToken, Task> body, CancellationToken cancellationToken)
    {
        try
        {
            await body(cancellationToken);
        }
        catch (Exception e) when (e is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            Report(e);
        }
    }

    /// <summary>Runs a synchronous operation and reports any exception instead of throwing it.</summary>
    public void Run(Action body)
    {
        try
        {
            body();
        }
        catch (Exception e)
        {
            Report(e);
        }
    }
}
