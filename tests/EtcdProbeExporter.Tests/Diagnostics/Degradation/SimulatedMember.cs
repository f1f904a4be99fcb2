using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Etcd.Sampling;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Tests.Diagnostics.Degradation;

/// <summary>How one member of a <see cref="SimulatedCluster"/> behaves. Latencies are in seconds, and five seconds is a timeout.</summary>
internal sealed record SimulatedMember(double Put = 0.002, double Get = 0.001, double GetLocal = 0.001)
{
    public static readonly SimulatedMember Healthy = new();

    public static readonly SimulatedMember Down = new() { State = EndpointState.Unreachable };

    public EndpointState State { get; init; } =
        Put >= 5 ? EndpointState.WriteStalled : Put >= 1 ? EndpointState.Slow : EndpointState.Healthy;

    public StallLocation? Stall { get; init; } = Put >= 5 ? StallLocation.Undetermined : null;

    public MemberMetricsSummary Metrics { get; init; } = SimulatedCluster.WithFsyncs(0.001);

    public MemberMetricsError? MetricsError { get; init; }

    public ProbeResult Probe(ProbeOperation operation, Instant endedAt)
    {
        var duration = Seconds(operation switch { ProbeOperation.Put => Put, ProbeOperation.Get => Get, _ => GetLocal });
        var isDown = State == EndpointState.Unreachable;
        return new ProbeResult
        {
            Operation = operation,
            SentAt = endedAt - duration,
            Duration = duration,
            Failure = isDown ? FailureReason.Connect : duration >= Seconds(5) ? FailureReason.Timeout : null,
            Problem = isDown ? ConnectionProblem.ConnectionRefused : null,
        };
    }
}
