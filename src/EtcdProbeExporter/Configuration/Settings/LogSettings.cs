using EtcdProbeExporter.Logging;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Configuration.Settings;

internal static class LogSettings
{
    public static readonly SettingGroup<ExporterConfiguration, LogConfiguration> Group = new(
        new(), exporter => exporter.Log, (exporter, log) => exporter with { Log = log });

    public static readonly Setting Level = Group.Add(
        "--log.level",
        ValueParsers.OneOf(
            "level", [("debug", LogLevel.Debug), ("info", LogLevel.Information), ("warn", LogLevel.Warning), ("error", LogLevel.Error)]),
        "Minimum log level: debug, info, warn or error.",
        log => log.Level, (log, level) => log with { Level = level });

    public static readonly Setting Format = Group.Add(
        "--log.format", ValueParsers.OneOf<LogFormat>("format"), "Log format: logfmt or json.",
        log => log.Format, (log, format) => log with { Format = format });
}
