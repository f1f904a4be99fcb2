using System.Net.Sockets;
using System.Runtime.InteropServices;
using EtcdProbeExporter.Commands;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Host;

/// <summary>
/// The exporter's composition root. It creates the metrics, the history, the probing service and the web server, and runs them until a
/// signal stops the process. Only two errors are fatal, both at startup: an invalid configuration (including the files that it references)
/// and a failure to listen. For all other errors, see <see cref="InternalErrors"/>.
/// </summary>
internal static partial class ExporterHost
{
    /// <summary>How long shutdown waits for in-flight responses before it aborts the remaining connections.</summary>
    private static readonly TimeSpan StopWithin = TimeSpan.FromMilliseconds(700);

    /// <returns>
    /// The exit code: 0 after SIGTERM or SIGINT, 1 if listening fails, or 2 if the configuration or a file that it references is invalid.
    /// </returns>
    public static async Task<int> RunAsync(LoadedConfiguration loaded, CliEnvironment environment, CancellationToken cancellationToken)
    {
        var time = environment.Time;
        var configuration = loaded.Configuration;
        using var loggers = LoggerFactory.Create(new LineLoggerProvider(environment.Error, configuration.Log, time).AddTo);
        var logger = loggers.CreateLogger(LogCategories.Hosting);
        var configLogger = loggers.CreateLogger(LogCategories.Configuration);
        var build = BuildInformation.Current;
        var errors = new InternalErrors(time, loggers.CreateLogger(LogCategories.InternalErrors));
        var metrics = new ProductMetrics(time, (build.Version, build.Revision), errors);
        foreach (var warning in loaded.Warnings)
        {
            Log.ConfigurationWarning(configLogger, warning);
        }

        var (journal, unwritable) = Journal.Open(configuration.Journal, errors, time, loggers.CreateLogger(LogCategories.Journal));
        await using var written = journal;
        if (unwritable is not null)
        {
            Log.ConfigurationRefused(configLogger, unwritable);
            return ExitCode.Usage;
        }

        var history = new History(time, journal);
        metrics.PendingLines = () => history.PendingLines;
        await using var disk = configuration.Disk.Path is null ? null
            : new DiskProbe(
                configuration.Disk, new SupervisedPart(errors, ExporterPart.Probe, "disk probe"), time,
                loggers.CreateLogger(LogCategories.Probing))
            {
                Synced = took => metrics.CountSync(took),
            };
        if (disk is not null)
        {
            metrics.CountSync(null);
            metrics.Disk = history.Disk = () => disk.Now;
            disk.Start();
        }

        history.Add(EventKind.Exporter, $"the exporter started, version {build.Version}");
        using var probing = new ProbingService(loaded, metrics, history, errors, loggers) { Environment = environment };
        if (probing.Accept(configuration.Clusters) is { } objection)
        {
            Log.ConfigurationRefused(configLogger, objection);
            return ExitCode.Usage;
        }

        if (configuration.Web.SystemdSocket && !environment.HasSystemdSockets)
        {
            Log.ConfigurationRefused(configLogger, "--web.systemd-socket: systemd did not pass a socket; start the .socket unit");
            return ExitCode.Usage;
        }

        var webConfig = configuration.Web.ConfigFile is { } file
            ? new WebConfigWatch(file, environment.ReadFile, loggers.CreateLogger(LogCategories.Web))
            : null;
        if (webConfig is { AtStart: [_, ..] changed }) // The file changed after the configuration was validated.
        {
            Log.ConfigurationRefused(configLogger, string.Join("; ", changed));
            return ExitCode.Usage;
        }

        metrics.ConfigurationLoaded(accepted: true);
        metrics.Load = () => probing.LoadRatio;
        var scrapes = new MetricsEndpoint(metrics.Registry, metrics.Refresh, errors, configuration.Web.NativeHistogramsOnly);
        await using var app = Build(configuration.Web, webConfig, loggers, probing);
        if (configuration.Web.RoutePrefix != new WebConfiguration().RoutePrefix)
        {
            app.Use(new RoutePrefix(configuration.Web.RoutePrefix).AnswerAsync);
        }

        if (webConfig is not null)
        {
            app.Use(new Admission(webConfig).AnswerAsync);
        }

        new Routes(configuration.Web, probing, history, scrapes, errors).Map(app);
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
            Log.CannotListen(logger, e is IOException ? $"--web.listen-address: {e.Message}" : $"{addresses}: {e.Message}");
            await app.StopAsync(CancellationToken.None);
            return ExitCode.Failure;
        }

        Log.Listening(logger, addresses, configuration.Clusters.Sum(c => c.Endpoints.Count), configuration.Clusters.Count);
        await app.WaitForShutdownAsync(cancellationToken);
        history.Stop();
        return ExitCode.Success;
    }

    /// <summary>Builds the host, which starts the probing service and then the web server, and stops them in reverse order.</summary>
    private static WebApplication Build(
        WebConfiguration web, WebConfigWatch? webConfig, ILoggerFactory loggers, ProbingService probing)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions // Ignores appsettings.json and ASPNETCORE_ variables.
        {
            ContentRootPath = "/", // The default is the working directory, which may not exist. Nothing is read from the content root.
        });
        builder.Services.AddSingleton(loggers);
        builder.Services.AddHostedService(_ => probing);
        builder.Services.Configure<HostOptions>(o => o.ShutdownTimeout = StopWithin);
        Routes.AddServices(builder.Services);
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            Listeners.Add(kestrel, web, webConfig);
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
        public static partial void CannotListen(ILogger logger, string error);

        [LoggerMessage(204, LogLevel.Critical, "invalid config")]
        public static partial void ConfigurationRefused(ILogger logger, string objection);
    }
}
