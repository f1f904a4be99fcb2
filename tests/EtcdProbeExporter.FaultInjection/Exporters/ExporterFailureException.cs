namespace EtcdProbeExporter.FaultInjection.Exporters;

/// <summary>Thrown when the exporter fails to start, stop or respond. The trial counts as failed, whatever else went wrong in it.</summary>
internal sealed class ExporterFailureException(string message, Exception inner) : Exception(message, inner);
