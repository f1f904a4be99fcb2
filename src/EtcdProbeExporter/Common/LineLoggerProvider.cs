namespace EtcdProbeExporter.Common;

/// <summary>
/// Writes one line per entry. All loggers share one lock, so lines never mix; a writer that fails never fails the program.
/// </summary>
internal sealed class LineLoggerProvider(TextWriter output, LogConfiguration configuration, TimeProvider time) : ILoggerProvider
{
    private readonly Lock _gate = new();

    /// <summary>Makes these lines the only log. What the framework has to say below a warning is noise to an operator.</summary>
    public void AddTo(ILoggingBuilder logging) => logging.ClearProviders()
        .SetMinimumLevel(configuration.Level)
        .AddFilter("Microsoft", configuration.Level > LogLevel.Warning ? configuration.Level : LogLevel.Warning)
        // What it cannot do it throws as well, and the caller says that in one line: a taken port, a stop while it starts.
        .AddFilter("Microsoft.Extensions.Hosting.Internal.Host", LogLevel.None)
        .AddProvider(this);

    public ILogger CreateLogger(string categoryName) => new LineLogger(categoryName, configuration.Level, this);

    /// <summary>The writer belongs to the caller.</summary>
    public void Dispose()
    {
    }

    private void Write(LogLevel level, string category, string message, object? state, Exception? exception)
    {
        var hasStack = configuration.Level <= LogLevel.Debug || level >= LogLevel.Error; // an exception that is an error is a defect
        var fields = LogLine.FieldsOf(level, category, message, state, exception, hasStack);
        var timestamp = LogLine.Text(time.GetUtcNow());
        var line = configuration.Format == LogFormat.Json ? LogLine.Json(timestamp, fields) : LogLine.Logfmt(timestamp, fields);
        lock (_gate)
        {
            try
            {
                output.Write(line + "\n");
                output.Flush();
            }
            catch (Exception e) when (e is IOException or ObjectDisposedException)
            {
                // Standard error may be a closed pipe; probing goes on, and there is no place left to say so.
            }
        }
    }

    private sealed class LineLogger(string category, LogLevel least, LineLoggerProvider provider) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel != LogLevel.None && logLevel >= least;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (IsEnabled(logLevel))
            {
                provider.Write(logLevel, category, formatter(state, exception), state, exception);
            }
        }
    }
}

/// <summary>What is logged, and how a line looks.</summary>
internal sealed record LogConfiguration
{
    public LogLevel Level { get; init; } = LogLevel.Information;

    public LogFormat Format { get; init; } = LogFormat.Logfmt;
}

internal enum LogFormat
{
    Logfmt,
    Json,
}
