using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// Writes one log line for each change between evaluations: the leader, the split-brain status and the members involved, consistency
/// violations, restores and discovered endpoints.
/// </summary>
internal sealed partial class RoundLog(string cluster, ILoggerFactory loggerFactory)
{
    private readonly ILogger _healthLogger = loggerFactory.CreateLogger(LogCategories.Health);
    private readonly ILogger _discoveryLogger = loggerFactory.CreateLogger(LogCategories.Discovery);
    private string _verdict = "";
    private readonly HashSet<string> _loopback = [];
    private ulong? _leader;
    private bool _tooMany;

    public void Write(Round round)
    {
        if (round.News.Exchanged is { } exchange)
        {
            Log.Exchanged(_healthLogger, cluster, EtcdId.Format(exchange.Before), EtcdId.Format(exchange.After));
        }

        if (round.News.Restored is { } restored)
        {
            Log.Restored(_healthLogger, cluster, restored);
        }

        foreach (var violation in round.News.Violations)
        {
            Log.Violated(_healthLogger, cluster, violation.Kind.Label(), violation.What);
        }

        Verdict(round.SplitBrain);
        Leader(round.View);
        foreach (var endpoint in round.Probes.Endpoints)
        {
            if (!_loopback.Contains(endpoint.Address.Label) && EndpointFindings.LoopbackObjection(endpoint, round.View) is { } objection)
            {
                _loopback.Add(endpoint.Address.Label);
                Log.Loopback(_healthLogger, endpoint.Address.Label, cluster, objection);
            }
        }
    }

    /// <summary>Logs each added or removed endpoint, and logs once when the member list exceeds the discovery limit.</summary>
    public void Write(DiscoveryChanges changes)
    {
        if (changes.Left > 0 && !_tooMany)
        {
            Log.TooMany(_discoveryLogger, cluster, Discovery.MostDiscovered, changes.Left);
        }

        _tooMany = changes.Left > 0;
        foreach (var address in changes.Gone)
        {
            if (changes.Doubled.Contains(address))
            {
                Log.Doubled(_discoveryLogger, address.Label, cluster);
            }
            else
            {
                Log.Gone(_discoveryLogger, address.Label, cluster);
            }
        }

        foreach (var address in changes.Found)
        {
            Log.Found(_discoveryLogger, address.Label, cluster);
        }
    }

    // The stale leaders and the true leader are part of the key, because the logged evidence is out of date when they change.
    private void Verdict(SplitBrainVerdict verdict)
    {
        var now = verdict.State == SplitBrainState.None ? ""
            : $"{verdict.State} {string.Join(',', verdict.StaleClaims.Select(c => c.MemberId).Order())} {verdict.TrueLeader?.MemberId}";
        if (now == _verdict)
        {
            return;
        }

        _verdict = now;
        if (now.Length == 0)
        {
            Log.SplitBrainOver(_healthLogger, cluster);
        }
        else
        {
            Log.SplitBrain(_healthLogger, cluster, verdict.State.Label(), verdict.Evidence);
        }
    }

    private void Leader(ClusterView view)
    {
        if (view.Leader?.MemberId == _leader || view.Members.Count == 0 || view.HasLeader is null)
        {
            return;
        }

        _leader = view.Leader?.MemberId;
        if (view.Leader is { } leader)
        {
            Log.Leads(_healthLogger, leader.MemberName, EtcdId.Format(leader.MemberId), cluster, leader.Term);
        }
        else
        {
            Log.NobodyLeads(_healthLogger, cluster);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(106, LogLevel.Warning, "split-brain state changed")]
        public static partial void SplitBrain(ILogger logger, string cluster, string state, string evidence);

        [LoggerMessage(107, LogLevel.Information, "split-brain state cleared")]
        public static partial void SplitBrainOver(ILogger logger, string cluster);

        [LoggerMessage(108, LogLevel.Information, "leader changed")]
        public static partial void Leads(ILogger logger, string leader, string memberId, string cluster, ulong term);

        [LoggerMessage(109, LogLevel.Warning, "cluster has no leader")]
        public static partial void NobodyLeads(ILogger logger, string cluster);

        [LoggerMessage(110, LogLevel.Error, "consistency violation detected")]
        public static partial void Violated(ILogger logger, string cluster, string kind, string what);

        [LoggerMessage(113, LogLevel.Warning, "cluster restored from a snapshot; earlier writes are no longer verified")]
        public static partial void Restored(ILogger logger, string cluster, Restoration what);

        [LoggerMessage(118, LogLevel.Warning, "endpoint is a loopback address")]
        public static partial void Loopback(ILogger logger, string endpoint, string cluster, string what);

        [LoggerMessage(114, LogLevel.Warning, "cluster ID changed")]
        public static partial void Exchanged(ILogger logger, string cluster, string before, string after);

        [LoggerMessage(111, LogLevel.Information, "endpoint discovered")]
        public static partial void Found(ILogger logger, string endpoint, string cluster);

        [LoggerMessage(112, LogLevel.Information, "endpoint removed; no longer in the member list")]
        public static partial void Gone(ILogger logger, string endpoint, string cluster);

        [LoggerMessage(120, LogLevel.Information, "endpoint removed; a configured endpoint points to the same member")]
        public static partial void Doubled(ILogger logger, string endpoint, string cluster);

        [LoggerMessage(121, LogLevel.Warning, "discovery limit reached; some members are not probed")]
        public static partial void TooMany(ILogger logger, string cluster, int most, int left);
    }
}
