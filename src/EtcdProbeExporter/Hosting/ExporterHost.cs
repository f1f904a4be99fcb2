using System.Net.Sockets;
using System.Runtime.InteropServices;
using EtcdProbeExporter.Cli;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Logging;

namespace EtcdProbeExporter.Hosting;

/// <summary>
/// The exporter's entry point. It builds the host from the features and runs it until a signal stops the process. Only two errors are
/// fatal, both at startup: an invalid configuration (including the files that it references) and a failure to listen. For all other errors,
/// see <see cref="InternalErrorReporter"/>.
/// </summary>
internal static partial class ExporterHost
{
    /// <summary>How long shutdown waits for in-flight responses before it aborts the remaining connections.</summary>
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromMilliseconds(700);

    /// <returns>
    /// The exit code: 0 after SIGTERM or SIGINT, 1 if listening fails, or 2 if the configuration or a file that it references is invalid.
    /// </returns>
    public static async Task<int> RunAsync(LoadedConfiguration loaded, CliEnvironment environment, CancellationToken cancellationToken)
    {
        var configuration = loaded.Configuration;
        await using var logOutput = new QueuedLogWriter(environment.Error, environment.Time);
        using var loggerFactory = LoggerFactory.Create(new LineLoggerProvider(logOutput, configuration.Log, environment.Time).AddTo);
        var configLogger = loggerFactory.CreateLogger(LogCategories.Configuration);
        foreach (var warning in loaded.Warnings)
        {
            Log.ConfigurationWarning(configLogger, warning);
        }

        var builder = CreateBuilder(loaded, environment, loggerFactory);
        builder.Services
            .AddEtcdProbeCore(FeatureMetrics.Definitions, configuration.Web.NativeHistogramsOnly)
            .AddIncidents(configuration.Journal)
            .AddDiskProbe(configuration.Disk)
            .AddProbing()
            .AddWeb(configuration.Web);

        // The host starts the probing service and then the web server, and stops them in reverse order.
        await using var app = builder.Build();
        try
        {
            app.UseLogMetrics(logOutput).UseIncidents().UseDiskProbe().UseProbing().UseWeb();
        }
        catch (StartupException e)
        {
            Log.InvalidConfiguration(configLogger, e.Message);
            return ExitCode.Usage;
        }

        using var hangup = ReloadOnHangup(app.Services.GetRequiredService<ExporterService>());
        return await ServeAsync(app, configuration, loggerFactory.CreateLogger(LogCategories.Hosting), cancellationToken);
    }

    /// <summary>Creates a builder with the services that all features share.</summary>
    private static WebApplicationBuilder CreateBuilder(LoadedConfiguration loaded, CliEnvironment environment, ILoggerFactory loggerFactory)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions // Ignores appsettings.json and ASPNETCORE_ variables.
        {
            ContentRootPath = "/", // The default is the working directory, which may not exist. Nothing is read from the content root.
        });
        builder.WebHost.UseKestrelCore().UseSockets();
        builder.Services
            .Configure<HostOptions>(options => options.ShutdownTimeout = ShutdownTimeout)
            .AddSingleton(loaded)
            .AddSingleton(environment)
            .AddSingleton(environment.Time)
            .AddSingleton(environment.Pauses)
            .AddSingleton(loggerFactory);
        return builder;
    }

#pragma warning disable RS0030 // SIGHUP is the only handled signal that does not stop the process.
    private static PosixSignalRegistration ReloadOnHangup(ExporterService exporter) =>
        PosixSignalRegistration.Create(PosixSignal.SIGHUP, signal =>
        {
            signal.Cancel = true; // The default action would terminate the process.
            _ = exporter.ReloadAsync();
        });
#pragma warning restore RS0030

    private static async Task<int> ServeAsync(
        WebApplication app, ExporterConfiguration configuration, ILogger logger, CancellationToken cancellationToken)
    {
        var addresses = configuration.Web.SystemdSocket ? "systemd sockets" : string.Join(", ", configuration.Web.ListenAddresses);
        try
        {
            await app.StartAsync(cancellationToken);
        }
        catch (Exception e) when (e is IOException or SocketException)
        {
            Log.ListenFailed(logger, e is IOException ? $"--web.listen-address: {e.Message}" : $"{addresses}: {e.Message}");
            await app.StopAsync(CancellationToken.None);
            return ExitCode.Failure;
        }

        app.Services.GetRequiredService<CliEnvironment>().OnStarted();
        Log.Listening(logger, addresses, configuration.Clusters.Sum(c => c.Endpoints.Count), configuration.Clusters.Count);
        if (configuration.Shard.IsSharded)
        {
            Log.Sharded(logger, configuration.Shard.Ordinal, configuration.Shard.Total, configuration.Clusters.Count);
        }

        await app.WaitForShutdownAsync(cancellationToken);
        app.Services.GetRequiredService<IncidentStore>().Stop();
        return ExitCode.Success;
    }

    private static partial class Log
    {
        [LoggerMessage(200, LogLevel.Warning, "config warning")]
        public static partial void ConfigurationWarning(ILogger logger, string warning);

        [LoggerMessage(202, LogLevel.Information, "listening")]
        public static partial void Listening(ILogger logger, string address, int endpoints, int clusters);

        [LoggerMessage(208, LogLevel.Information, "probing one shard of the configured clusters")]
        public static partial void Sharded(ILogger logger, int shard, int shards, int clusters);

        [LoggerMessage(203, LogLevel.Critical, "failed to listen")]
        public static partial void ListenFailed(ILogger logger, string error);

        [LoggerMessage(204, LogLevel.Critical, "invalid config")]
        public static partial void InvalidConfiguration(ILogger logger, string error);
    }
}
