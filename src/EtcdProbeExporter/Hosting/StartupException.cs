namespace EtcdProbeExporter.Hosting;

/// <summary>The exception that is thrown at startup when a setting refers to a file or socket that cannot be used.</summary>
internal sealed class StartupException(string message) : Exception(message);
