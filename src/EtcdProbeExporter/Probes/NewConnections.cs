using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Checks that an endpoint still accepts new clients. The probe connection lives for ten minutes, and a firewall rule or a full connection
/// tracking table on the node blocks only new connections. This probe therefore opens another connection once a minute and sends a
/// MemberList request, which the member serves from memory.
/// </summary>
internal sealed class NewConnections(RotatingLink link, KnownMember member, ClusterContext cluster)
{
    private static readonly TimeSpan Every = TimeSpan.FromMinutes(1);

    /// <summary>The delay after a failure. It is short because the first successful connection clears the error.</summary>
    private static readonly TimeSpan AfterFailure = TimeSpan.FromSeconds(3);

    /// <summary>The number of consecutive failures required, because load spikes and packet loss cause isolated failures.</summary>
    private const int FailuresThatTell = 3;

    private volatile GrpcFailure? _objection;
    private int _failures;
    private int _version = cluster.Credentials.Version;

    // Endpoints are staggered over the minute, because a thousand simultaneous handshakes would inflate the measured etcd latency.
    private TimeSpan _next = cluster.Time.Now() + (Every * (1 + SlotSchedule.PhaseOf($"{member.Endpoint} new connections")));

    /// <summary>The reason that recent connections failed, or null if they succeed or the failure is not confirmed.</summary>
    public GrpcFailure? Objection => _objection;

    /// <summary>
    /// Whether an attempt is due. A credential change also makes one due, because the existing connection does not reveal that the new
    /// credentials are rejected.
    /// </summary>
    public bool IsDue => cluster.Time.Now() >= _next || cluster.Credentials.Version != _version;

    /// <summary>Opens a connection if an attempt is due. Returns the delay before this method should be called again.</summary>
    public async Task<TimeSpan> LookAsync(CancellationToken cancellationToken)
    {
        if (IsDue)
        {
            _version = cluster.Credentials.Version;
            _next = cluster.Time.Now() + await TryAsync(cancellationToken);
        }

        return AfterFailure;
    }

    /// <summary>Opens a connection and records the outcome. Returns the delay until the next attempt.</summary>
    public async Task<TimeSpan> TryAsync(CancellationToken cancellationToken)
    {
        var began = cluster.Time.Now();
        var answer = await link.UseAnotherAsync(client => client.LocalMemberListAsync(cluster.Probe.Timeout, cancellationToken));
        var isLetIn = answer.IsOk || answer.Failure.Kind == GrpcFailureKind.Status; // An error status is also a response.
        var isKeptOut = !isLetIn && Answers(began);
        _failures = isKeptOut ? _failures + 1 : 0;
        _objection = _failures >= FailuresThatTell ? answer.Failure : null;
        return isKeptOut ? AfterFailure : Every;
    }

    /// <summary>
    /// Returns whether the member responded recently on the existing connection. If it did not, a failure is not specific to new
    /// connections.
    /// </summary>
    private bool Answers(TimeSpan began) =>
        member.List is { SilentSince: null, AnsweredAt: { } answered }
        && answered >= began - (MemberListProbe.Every(cluster.Probe.Interval) * 2);
}
