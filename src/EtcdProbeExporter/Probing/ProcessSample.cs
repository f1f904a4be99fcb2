namespace EtcdProbeExporter.Probing;

/// <summary>
/// What a member's metrics listener and TLS peer port show about its process. etcd serves both before it has joined the cluster, while its
/// client port accepts connections and does not respond (etcd server/embed/serve.go waits for ReadyNotify; measured on 3.4, 3.6 and 3.7).
/// </summary>
internal sealed record ProcessSample
{
    /// <summary>Whether the metrics listener or the peer port responded while the client port did not.</summary>
    public bool IsRunning { get; init; }

    /// <summary>
    /// Whether neither port responds, and one that responded earlier for the same process now times out. This is evidence of a hung
    /// process. A process that is still starting also does not respond, but its ports have not responded before.
    /// </summary>
    public bool HasStoppedResponding { get; init; }

    /// <summary>The value of <c>etcd_server_has_leader</c> while the client port does not respond, or null if it is unavailable.</summary>
    public bool? HasLeader { get; init; }

    /// <summary>The value of <c>process_start_time_seconds</c>, or null if it is unavailable.</summary>
    public double? StartTimeSeconds { get; init; }
}
