using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Web;
using Microsoft.AspNetCore.ResponseCompression;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace EtcdProbeExporter.Hosting;

/// <summary>
/// Adds the core to an ASP.NET Core host, which also runs one <see cref="ClusterMetricsService"/> for each cluster. CoreHostTests has a
/// complete host.
/// </summary>
internal static class CoreHostingExtensions
{
    /// <summary>Registers the services that all clusters share. A clock that is already registered is kept.</summary>
    /// <param name="featureMetrics">The metrics that the host adds to those of the core.</param>
    /// <param name="nativeHistogramsOnly">Whether to omit classic buckets for scrapers that accept native histograms.</param>
    public static IServiceCollection AddEtcdProbeCore(
        this IServiceCollection services, IReadOnlyList<MetricDefinition>? featureMetrics = null, bool nativeHistogramsOnly = false)
    {
        services.TryAddSingleton<TimeProvider>(PreciseTimeProvider.Instance);
        services.TryAddSingleton(PreciseTimeProvider.Instance.Pauses);
        services.AddSingleton<ClusterContextFactory>();
        services.AddSingleton(provider => new InternalErrorReporter(
            provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<ILoggerFactory>().CreateLogger(LogCategories.InternalErrors)));
        services.AddSingleton(provider => new MetricsCollector(
            provider.GetRequiredService<TimeProvider>(),
            (BuildInformation.Current.Version, BuildInformation.Current.Revision),
            provider.GetRequiredService<InternalErrorReporter>(),
            provider.GetRequiredService<PauseDetector>().Throttling,
            featureMetrics ?? []));
        services.AddSingleton(provider =>
        {
            var metrics = provider.GetRequiredService<MetricsCollector>();
            return new MetricsEndpoint(metrics.Registry, metrics.Refresh, metrics.Errors, nativeHistogramsOnly);
        });
        return services.AddRoutingCore().AddResponseCompression(ConfigureCompression);
    }

    // Label sets repeat on every line, so gzip reduces the size to about a tenth even at the provider's default (fastest) level. Other
    // encodings such as Brotli add nothing, and no scraper requests them.
    private static void ConfigureCompression(ResponseCompressionOptions compression)
    {
        compression.Providers.Add<GzipCompressionProvider>();
        compression.EnableForHttps = true; // No response contains secrets.
        compression.MimeTypes =
            [.. ResponseCompressionDefaults.MimeTypes, "application/openmetrics-text", "application/vnd.google.protobuf"];
    }
}
