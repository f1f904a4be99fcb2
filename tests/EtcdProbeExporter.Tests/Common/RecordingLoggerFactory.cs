using System.Collections.Concurrent;
using EtcdProbeExporter.Logging;
using Microsoft.Extensions.Logging;

namespace EtcdProbeExporter.Tests.Common;

/// <summary>Records log entries with the fields that the exporter would write. This class is thread-safe.</summary>
internal sealed class RecordingLoggerFactory : ILoggerFactory
{
    public ConcurrentQueue<OrderedDictionary<string, object?>> Entries { get; } = new();

    /// <summary>Gets the entries as logfmt lines without the timestamp.</summary>
    public IReadOnlyList<string> Lines => [.. Entries.Select(fields => LogLineFormatter.FormatLogfmt("", fields)["ts= ".Length..])];

    public ILogger CreateLogger(string categoryName) => new Logger(categoryName, this);

    public void AddProvider(ILoggerProvider provider) => throw new NotSupportedException();

    public void Dispose()
    {
    }

    private sealed class Logger(string category, RecordingLoggerFactory factory) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            factory.Entries.Enqueue(
                LogLineFormatter.BuildFields(logLevel, category, formatter(state, exception), state, exception, includeStack: false));
    }
}
