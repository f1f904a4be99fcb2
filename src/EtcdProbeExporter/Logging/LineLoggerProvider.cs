namespace EtcdProbeExporter.Logging;

/// <summary>Writes one line per log entry. All loggers share a lock, so lines never interleave. Write errors are ignored.</summary>
internal sealed class LineLoggerProvider(TextWriter output, LogConfiguration configuration, TimeProvider time) : ILoggerProvider
{
    private readonly Lock _lock = new();

    /// <summary>Registers this as the only provider. Framework messages below warning level are filtered out as noise.</summary>
    public void AddTo(ILoggingBuilder logging) => logging.ClearProviders()
        .SetMinimumLevel(configuration.Level)
        .AddFilter("Microsoft", configuration.Level > LogLevel.Warning ? configuration.Level : LogLevel.Warning)
        // The host also throws the failures that it logs (port in use, shutdown during startup), and the caller reports them.
        .AddFilter("Microsoft.Extensions.Hosting.Internal.Host", LogLevel.None)
        .AddProvider(this);

    public ILogger CreateLogger(string categoryName) => new LineLogger(categoryName, configuration.Level, this);

    /// <summary>Does nothing, because the caller owns the writer.</summary>
    public void Dispose()
    {
    }

    private void Write(LogLevel level, string category, string message, object? state, Exception? exception)
    {
        // An exception logged at error level indicates a bug, so it always includes the stack trace.
        var includeStack = configuration.Level <= LogLevel.Debug || level >= LogLevel.Error;
        var fields = LogLineFormatter.BuildFields(level, category, message, state, exception, includeStack);
        var timestamp = LogLineFormatter.FormatValue(time.GetUtcNow());
        var line = configuration.Format == LogFormat.Json
            ? LogLineFormatter.FormatJson(timestamp, fields) : LogLineFormatter.FormatLogfmt(timestamp, fields);
        lock (_lock)
        {
            try
            {
                output.Write(line + "\n");
                output.Flush();
            }
            catch (Exception e) when (e is IOException or ObjectDisposedException)
            {
                // Standard error may be a closed pipe. Probing must continue, and the failure cannot be reported anywhere.
            }
        }
    }

    private sealed class LineLogger(string category, LogLevel minLevel, LineLoggerProvider provider) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel != LogLevel.None && logLevel >= minLevel;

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

/// <summary>The minimum level and the format of the log output.</summary>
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
