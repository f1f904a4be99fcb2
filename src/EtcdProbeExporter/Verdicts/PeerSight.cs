namespace EtcdProbeExporter.Verdicts;

/// <summary>
/// What one member hears of the others, by its own metrics: the last readings, oldest first. From outside, a process that hangs and a way
/// that swallows everything look alike, and only one of them is mended by a restart.
/// </summary>
internal sealed record PeerSight(IReadOnlyList<PeerReading> Readings)
{
    public static readonly PeerSight None = new([]);

    private const int Kept = 3;

    /// <summary>Members answer each heartbeat of their leader, ten a second unless etcd is told otherwise.</summary>
    private static readonly TimeSpan Heard = TimeSpan.FromSeconds(1.8);

    /// <summary>Where nobody leads, each member asks for votes when its election timeout is over.</summary>
    private static readonly TimeSpan HeardWithoutLeader = TimeSpan.FromSeconds(3.6);

    /// <summary>A member that is told to end refuses clients before it leaves its peers.</summary>
    private static readonly TimeSpan Farewell = TimeSpan.FromSeconds(4);

    public PeerSight After(PeerReading reading) => new([.. Readings.TakeLast(Kept - 1), reading]);

    /// <summary>Whether the process behind an endpoint lives that answers no client; null: it does not show, or not yet.</summary>
    public bool? IsAlive(EndpointVerdict endpoint)
    {
        var since = endpoint.Entered + (endpoint.Traits.IsGone ? Farewell : TimeSpan.Zero);
        if (endpoint.Probes.LastMemberId is not { } id
            || Readings.Where(reading => reading.At >= since).ToList() is not [var first, .., var last])
        {
            return null;
        }

        // Two members that both follow have nothing to say to each other.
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

/// <summary>How much a member has received from each of the others (<c>etcd_network_peer_received_bytes_total</c>).</summary>
/// <param name="At">When it was asked, on the monotonic clock.</param>
/// <param name="Leader">Whom it followed then; 0: nobody.</param>
/// <param name="Received">Bytes, by the id of who sent them.</param>
internal sealed record PeerReading(TimeSpan At, ulong By, ulong Leader, IReadOnlyDictionary<ulong, double> Received);
