using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Whether the endpoint still lets new clients in. The connection of the probes lives for ten minutes, and a firewall rule or a full table
/// of connections on the node keeps out only those that come after it. So another connection is made once a minute, with a question on it
/// that the member answers from its memory.
/// </summary>
internal sealed class NewConnections(RotatingLink link, KnownMember member, ClusterContext cluster)
{
    private static readonly TimeSpan Every = TimeSpan.FromMinutes(1);

    /// <summary>Soon, since the first that is let in again ends it.</summary>
    private static readonly TimeSpan AfterFailure = TimeSpan.FromSeconds(3);

    /// <summary>Some may be lost to a busy moment, or with other packets.</summary>
    private const int FailuresThatTell = 3;

    private volatile GrpcFailure? _objection;
    private int _failures;
    private int _version = cluster.Credentials.Version;

    // Each endpoint has its own moment of the minute: a thousand handshakes at once would be told as etcd's latency.
    private TimeSpan _next = cluster.Time.Now() + (Every * (1 + SlotSchedule.PhaseOf($"{member.Endpoint} new connections")));

    /// <summary>Why the last ones failed; null: they are let in, or that is not known.</summary>
    public GrpcFailure? Objection => _objection;

    /// <summary>Also when the credentials have changed: the old connection does not notice that the new ones are refused.</summary>
    public bool IsDue => cluster.Time.Now() >= _next || cluster.Credentials.Version != _version;

    /// <summary>Makes another one if that is due. Returns after how long to ask again.</summary>
    public async Task<TimeSpan> LookAsync(CancellationToken cancellationToken)
    {
        if (IsDue)
        {
            _version = cluster.Credentials.Version;
            _next = cluster.Time.Now() + await TryAsync(cancellationToken);
        }

        return AfterFailure;
    }

    /// <summary>Returns after how long the next one is due.</summary>
    public async Task<TimeSpan> TryAsync(CancellationToken cancellationToken)
    {
        var began = cluster.Time.Now();
        var answer = await link.UseAnotherAsync(client => client.LocalMemberListAsync(cluster.Probe.Timeout, cancellationToken));
        var isLetIn = answer.IsOk || answer.Failure.Kind == GrpcFailureKind.Status; // a refusal is an answer, too
        var isKeptOut = !isLetIn && Answers(began);
        _failures = isKeptOut ? _failures + 1 : 0;
        _objection = _failures >= FailuresThatTell ? answer.Failure : null;
        return isKeptOut ? AfterFailure : Every;
    }

    /// <summary>
    /// On the connection that was there before. From a member that is silent there as well nothing is learnt of new ones.
    /// </summary>
    private bool Answers(TimeSpan began) =>
        member.List is { SilentSince: null, AnsweredAt: { } answered }
        && answered >= began - (MemberListProbe.Every(cluster.Probe.Interval) * 2);
}
