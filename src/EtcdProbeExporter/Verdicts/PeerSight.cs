namespace EtcdProbeExporter.Verdicts;

/// <summary>
/// The latest samples of the peer traffic that one member receives, oldest first. From outside, a hung process looks the same as a network
/// path that drops all packets, but a restart fixes only the first. Peer traffic distinguishes the two.
/// </summary>
internal sealed record PeerSight(IReadOnlyList<PeerReading> Readings)
{
    public static readonly PeerSight None = new([]);

    private const int Kept = 3;

    /// <summary>
    /// How long a peer must send nothing to be considered down. Followers respond to every heartbeat, ten times per second by default.
    /// </summary>
    private static readonly TimeSpan Heard = TimeSpan.FromSeconds(1.8);

    /// <summary>
    /// The same limit while there is no leader. Members then send only vote requests, each time their election timeout expires.
    /// </summary>
    private static readonly TimeSpan HeardWithoutLeader = TimeSpan.FromSeconds(3.6);

    /// <summary>
    /// A member that is shutting down rejects clients before it disconnects from its peers, so traffic in this period is ignored.
    /// </summary>
    private static readonly TimeSpan Farewell = TimeSpan.FromSeconds(4);

    public PeerSight After(PeerReading reading) => new([.. Readings.TakeLast(Kept - 1), reading]);

    /// <summary>
    /// Returns whether the process behind an endpoint that serves no clients is alive, or null if the samples are inconclusive.
    /// </summary>
    public bool? IsAlive(EndpointVerdict endpoint)
    {
        var since = endpoint.Entered + (endpoint.Traits.IsGone ? Farewell : TimeSpan.Zero);
        if (endpoint.Probes.LastMemberId is not { } id
            || Readings.Where(reading => reading.At >= since).ToList() is not [var first, .., var last])
        {
            return null;
        }

        // Two followers exchange no raft messages.
        if (last.Leader != 0 && last.Leader != last.By && last.Leader != id)
        {
            return null;
        }

        return last.Received.GetValueOrDefault(id) > Readings[^2].Received.GetValueOrDefault(id) ? true
            : last.Received.GetValueOrDefault(id) > first.Received.GetValueOrDefault(id)
                || last.At - first.At < (last.Leader == 0 ? HeardWithoutLeader : Heard) ? null
            : false;
    }
}

/// <summary>The bytes that a member has received from each peer (<c>etcd_network_peer_received_bytes_total</c>).</summary>
/// <param name="At">When the metrics were requested, on the monotonic clock.</param>
/// <param name="By">The ID of the sampled member.</param>
/// <param name="Leader">The leader that the sampled member reported at that time, or 0 if it reported none.</param>
/// <param name="Received">The total bytes received, keyed by the member ID of the sender.</param>
internal sealed record PeerReading(TimeSpan At, ulong By, ulong Leader, IReadOnlyDictionary<ulong, double> Received);
