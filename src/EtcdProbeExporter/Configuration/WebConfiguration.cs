namespace EtcdProbeExporter.Configuration;

/// <summary>The settings of the web server, which can be set only by flags.</summary>
internal sealed record WebConfiguration
{
    private static readonly IReadOnlyList<ListenAddress> DefaultListenAddresses = [new(null, 10379)];

    /// <summary>The addresses to listen on. There is at least one.</summary>
    public IReadOnlyList<ListenAddress> ListenAddresses { get; init; } = DefaultListenAddresses;

    public bool SystemdSocket { get; init; }

    public string TelemetryPath { get; init; } = "/metrics";

    public bool NativeHistogramsOnly { get; init; }

    /// <summary>The URL at which the exporter is externally reachable, or null to derive it from each request.</summary>
    public Uri? ExternalUrl { get; init; }

    /// <summary>The path prefix of all routes, such as <c>/</c> or <c>/etcd-probe</c>.</summary>
    public string RoutePrefix { get; init; } = "/";

    public bool EnableLifecycle { get; init; }

    /// <summary>The path of the <see cref="WebConfigFile"/>, or null for plain HTTP without authentication.</summary>
    public string? ConfigFile { get; init; }
}
