namespace EtcdProbeExporter.Configuration;

/// <summary>The client TLS settings of a cluster. Paths are absolute or relative to the working directory.</summary>
internal sealed record TlsConfiguration
{
    public string? CaFile { get; init; }

    /// <summary>The client certificate. It is set if and only if <see cref="KeyFile"/> is set.</summary>
    public string? CertFile { get; init; }

    public string? KeyFile { get; init; }

    /// <summary>The name to verify the server certificate against, or null to use the endpoint's host.</summary>
    public string? ServerName { get; init; }

    public bool InsecureSkipVerify { get; init; }
}
