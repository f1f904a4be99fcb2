using System.Net.Sockets;
using System.Runtime.InteropServices;
using EtcdProbeExporter.Cli;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Logging;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Hosting;

/// <summary>
/// The exporter's composition root. It creates the metrics, the history, the probing service and the web server, and runs them until a
/// signal stops the process. Only two errors are fatal, both at startup: an invalid configuration (including the files that it references)
/// and a failure to listen. For all other errors, see <see cref="InternalErrorReporter"/>.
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
        var time = environment.Time;
        var configuration = loaded.Configuration;
        using var loggerFactory = LoggerFactory.Create(new LineLoggerProvider(environment.Error, configuration.Log, time).AddTo);
        var logger = loggerFactory.CreateLogger(LogCategories.Hosting);
        var configLogger = loggerFactory.CreateLogger(LogCategories.Configuration);
        var build = BuildInformation.Current;
        var errors = new InternalErrorReporter(time, loggerFactory.CreateLogger(LogCategories.InternalErrors));
        var metrics = new MetricsCollector(time, (build.Version, build.Revision), errors, FeatureMetrics.Definitions);
        foreach (var warning in loaded.Warnings)
        {
            Log.ConfigurationWarning(configLogger, warning);
        }

        var (journal, journalError) = Journal.Open(configuration.Journal, errors, time, loggerFactory.CreateLogger(LogCategories.Journal));
        await using var journalScope = journal;
        if (journalError is not null)
        {
            Log.InvalidConfiguration(configLogger, journalError);
            return ExitCode.Usage;
        }

        var history = new HistoryStore(time, journal);
        IncidentMetrics.ObserveJournal(metrics, history);
        await using var disk = configuration.Disk.Path is null ? null
            : new DiskProbe(
                configuration.Disk, new ErrorBoundary(errors, ExporterComponent.Probe, "disk probe"), time,
                loggerFactory.CreateLogger(LogCategories.Probing))
            {
                OnFsync = duration => metrics.RecordFsync(duration),
            };
        if (disk is not null)
        {
            metrics.RecordFsync(null);
            metrics.GetDiskSnapshot = history.DiskSnapshotProvider = () => disk.Current;
            disk.Start();
        }

        history.AddEvent(EventKind.Exporter, $"the exporter started, version {build.Version}");
        using var probing = new ProbingService(loaded, metrics, history, errors, loggerFactory) { Environment = environment };
        if (probing.Prepare(configuration.Clusters) is { } error)
        {
            Log.InvalidConfiguration(configLogger, error);
            return ExitCode.Usage;
        }

        if (configuration.Web.SystemdSocket && !environment.HasSystemdSockets)
        {
            Log.InvalidConfiguration(configLogger, "--web.systemd-socket: systemd did not pass a socket; start the .socket unit");
            return ExitCode.Usage;
        }

        var webConfig = configuration.Web.ConfigFile is { } file
            ? new WebConfigMonitor(file, environment.ReadFile, loggerFactory.CreateLogger(LogCategories.Web))
            : null;
        if (webConfig is { StartupErrors: [_, ..] webConfigErrors }) // The file changed after the configuration was validated.
        {
            Log.InvalidConfiguration(configLogger, string.Join("; ", webConfigErrors));
            return ExitCode.Usage;
        }

        metrics.RecordConfigLoad(succeeded: true);
        metrics.GetLoadRatio = () => probing.LoadRatio;
        var metricsEndpoint = new MetricsEndpoint(metrics.Registry, metrics.Refresh, errors, configuration.Web.NativeHistogramsOnly);
        await using var app = BuildWebApplication(configuration.Web, webConfig, loggerFactory, probing);
        if (configuration.Web.RoutePrefix != new WebConfiguration().RoutePrefix)
        {
            app.Use(new RoutePrefixMiddleware(configuration.Web.RoutePrefix).InvokeAsync);
        }

        if (webConfig is not null)
        {
            app.Use(new AuthenticationMiddleware(webConfig).InvokeAsync);
        }

        new Routes(configuration.Web, probing, history, metricsEndpoint, errors).Map(app);
#pragma warning disable RS0030 // SIGHUP is the only handled signal that does not stop the process.
        using var hangup = PosixSignalRegistration.Create(PosixSignal.SIGHUP, signal =>
        {
            signal.Cancel = true; // The default action would terminate the process.
            _ = probing.ReloadAsync();
        });
#pragma warning restore RS0030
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

        Log.Listening(logger, addresses, configuration.Clusters.Sum(c => c.Endpoints.Count), configuration.Clusters.Count);
        await app.WaitForShutdownAsync(cancellationToken);
        history.Stop();
        return ExitCode.Success;
    }

    /// <summary>Builds the host, which starts the probing service and then the web server, and stops them in reverse order.</summary>
    private static WebApplication BuildWebApplication(
        WebConfiguration web, WebConfigMonitor? webConfig, ILoggerFactory loggerFactory, ProbingService probing)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions // Ignores appsettings.json and ASPNETCORE_ variables.
        {
            ContentRootPath = "/", // The default is the working directory, which may not exist. Nothing is read from the content root.
        });
        builder.Services.AddSingleton(loggerFactory);
        builder.Services.AddHostedService(_ => probing);
        builder.Services.Configure<HostOptions>(o => o.ShutdownTimeout = ShutdownTimeout);
        Routes.AddServices(builder.Services);
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            Listeners.Configure(kestrel, web, webConfig);
        }).UseSockets(sockets => sockets.CreateBoundListenSocket = Listeners.Bind);
        return builder.Build();
    }

    private static partial class Log
    {
        [LoggerMessage(200, LogLevel.Warning, "config warning")]
        public static partial void ConfigurationWarning(ILogger logger, string warning);

        [LoggerMessage(202, LogLevel.Information, "listening")]
        public static partial void Listening(ILogger logger, string address, int endpoints, int clusters);

        [LoggerMessage(203, LogLevel.Critical, "failed to listen")]
        public static partial void ListenFailed(ILogger logger, string error);

        [LoggerMessage(204, LogLevel.Critical, "invalid config")]
        public static partial void InvalidConfiguration(ILogger logger, string objection);
    }
}
