using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// One log line for each change between rounds: the leader, the verdict with the members it names, violations, restores, what is probed.
/// </summary>
internal sealed partial class RoundLog(string cluster, ILogger logger)
{
    private string _verdict = "";
    private readonly HashSet<string> _loopback = [];
    private ulong? _leader;
    private bool _tooMany;

    public void Write(Round round)
    {
        if (round.News.Exchanged is { } exchange)
        {
            Log.Exchanged(logger, cluster, EtcdId.Format(exchange.Before), EtcdId.Format(exchange.After));
        }

        if (round.News.Restored is { } restored)
        {
            Log.Restored(logger, cluster, restored);
        }

        foreach (var violation in round.News.Violations)
        {
            Log.Violated(logger, cluster, violation.Kind.Label(), violation.What);
        }

        Verdict(round.SplitBrain);
        Leader(round.View);
        foreach (var endpoint in round.Probes.Endpoints)
        {
            if (!_loopback.Contains(endpoint.Address.Label) && EndpointFindings.LoopbackObjection(endpoint, round.View) is { } objection)
            {
                _loopback.Add(endpoint.Address.Label);
                Log.Loopback(logger, endpoint.Address.Label, cluster, objection);
            }
        }
    }

    /// <summary>Each endpoint that is added or dropped, and that the member list has become too long.</summary>
    public void Write(DiscoveryChanges changes)
    {
        if (changes.Left > 0 && !_tooMany)
        {
            Log.TooMany(logger, cluster, Discovery.MostDiscovered, changes.Left);
        }

        _tooMany = changes.Left > 0;
        foreach (var address in changes.Gone)
        {
            if (changes.Doubled.Contains(address))
            {
                Log.Doubled(logger, address.Label, cluster);
            }
            else
            {
                Log.Gone(logger, address.Label, cluster);
            }
        }

        foreach (var address in changes.Found)
        {
            Log.Found(logger, address.Label, cluster);
        }
    }

    // Who is stale and who is followed belong to the verdict: when they change, what was logged before is no longer true.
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
            Log.SplitBrainOver(logger, cluster);
        }
        else
        {
            Log.SplitBrain(logger, cluster, verdict.State.Label(), verdict.Evidence);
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
            Log.Leads(logger, leader.MemberName, EtcdId.Format(leader.MemberId), cluster, leader.Term);
        }
        else
        {
            Log.NobodyLeads(logger, cluster);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(106, LogLevel.Warning, "split-brain verdict on {Cluster} is now {State}: {Evidence}")]
        public static partial void SplitBrain(ILogger logger, string cluster, string state, string evidence);

        [LoggerMessage(107, LogLevel.Information, "split-brain verdict on {Cluster} is cleared")]
        public static partial void SplitBrainOver(ILogger logger, string cluster);

        [LoggerMessage(108, LogLevel.Information, "{Leader} ({MemberId}) leads {Cluster} at term {Term}")]
        public static partial void Leads(ILogger logger, string leader, string memberId, string cluster, ulong term);

        [LoggerMessage(109, LogLevel.Warning, "no quorum of {Cluster} names a leader")]
        public static partial void NobodyLeads(ILogger logger, string cluster);

        [LoggerMessage(110, LogLevel.Error, "{Cluster} violated a consistency guarantee, {Kind}: {What}")]
        public static partial void Violated(ILogger logger, string cluster, string kind, string what);

        [LoggerMessage(
            113, LogLevel.Warning, "{Cluster} was restored from a snapshot: {What}; earlier writes are no longer checked")]
        public static partial void Restored(ILogger logger, string cluster, Restoration what);

        [LoggerMessage(118, LogLevel.Warning, "{Endpoint} of {Cluster} is {What}")]
        public static partial void Loopback(ILogger logger, string endpoint, string cluster, string what);

        [LoggerMessage(114, LogLevel.Warning,
            "{Cluster} is another cluster now: most of its endpoints showed id {Before} and show {After}")]
        public static partial void Exchanged(ILogger logger, string cluster, string before, string after);

        [LoggerMessage(111, LogLevel.Information, "the member list of {Cluster} names {Endpoint}, it is probed from now on")]
        public static partial void Found(ILogger logger, string endpoint, string cluster);

        [LoggerMessage(112, LogLevel.Information, "the member list of {Cluster} no longer names {Endpoint}, it is no longer probed")]
        public static partial void Gone(ILogger logger, string endpoint, string cluster);

        [LoggerMessage(
            120, LogLevel.Information, "{Endpoint} of {Cluster} is no longer probed: a configured endpoint leads to the same member")]
        public static partial void Doubled(ILogger logger, string endpoint, string cluster);

        [LoggerMessage(
            117, LogLevel.Warning, "the member list of {Cluster} is too long: {Most} discovered members are probed, {Left} are not")]
        public static partial void TooMany(ILogger logger, string cluster, int most, int left);
    }
}
