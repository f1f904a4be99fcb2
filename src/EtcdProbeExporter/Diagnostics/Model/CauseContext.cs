using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Causes;

/// <summary>What is known about an endpoint in addition to its samples.</summary>
/// <param name="Memory">The memory of the previous diagnosis.</param>
/// <param name="ExporterFindings">The findings about the exporter itself and its node.</param>
internal sealed record CauseContext(
    EndpointHealth Endpoint, ClusterState State, DiagnosisMemory Memory, IReadOnlyList<Finding> ExporterFindings);
