using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Tests.Health.Consensus;

/// <summary>
/// Simulates a cluster that follows the raft rules under random faults, in steps of 100 ms. Each term has at most one leader, and a leader
/// commits only with a quorum. A hung leader cannot step down, and a partitioned leader steps down after one to two seconds. A member
/// reports the term of its last applied entry, and apply can lag for a long time.
/// </summary>
internal sealed class RaftSimulation
{
    public const int StepsPerSecond = 10;

    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(100);

    private readonly Random _random;
    private readonly List<SimulatedMember> _members;
    private readonly List<ulong> _terms = [1]; // This holds the term of each entry in the committed log.
    private readonly IReadOnlyList<ClusterMember> _list;
    private readonly EndpointHealth[] _endpoints;
    private ulong _term = 1;
    private (ulong Id, Instant At) _elected;
    private int _leaderlessSteps;
    private int _now;

    public RaftSimulation(int seed)
    {
        _random = new Random(seed);
        var size = _random.Next(2) == 0 ? 3 : 5;
        _members = [.. Enumerable.Range(1, size).Select(i => new SimulatedMember((ulong)i))];
        _list = [.. _members.Select(m => new ClusterMember(m.Id, $"m{m.Id}", [$"http://m{m.Id}:2379"], false))];
        _endpoints = [.. _members.Select(m => TestMembers.Endpoint($"m{m.Id}:2379", null, state: EndpointState.Unknown))];
        Elect();
    }

    /// <summary>Whether random faults are turned off.</summary>
    public bool AreFaultsDisabled { get; set; }

    public Instant Now => Instant.Origin + (Step * _now);

    /// <summary>
    /// A second leader that violates raft by committing on its own, at the same term or a different one. Null unless a test adds one.
    /// </summary>
    public SimulatedMember? RogueLeader { get; private set; }

    public bool RogueShowsSameTerm { get; private set; }

    public IReadOnlyList<EndpointHealth> Endpoints => _endpoints;

    public void Advance()
    {
        _now++;
        InjectRandomFault();
        foreach (var member in _members)
        {
            StepMember(member);
        }

        var leader = FindLeader();
        if (leader is null)
        {
            if (++_leaderlessSteps > 10 + _random.Next(10))
            {
                Elect();
            }

            return;
        }

        _leaderlessSteps = 0;
        Append(leader, _random.Next(4));
    }

    /// <summary>Violates raft by making a follower claim leadership and commit on its own.</summary>
    public void AddRogueLeader(bool sameTerm)
    {
        RogueLeader = _members.First(m => !m.IsLeader);
        RogueLeader.IsLeader = true;
        RogueLeader.LeaderId = RogueLeader.Id;
        RogueShowsSameTerm = sameTerm;
    }

    /// <summary>Returns when the member was elected, or null unless it is the latest elected leader and has a quorum.</summary>
    public Instant? GetLeaderSince(ulong id) =>
        _elected.Id == id && _members.Find(m => m.Id == id) is { IsLeader: true } leader && HasQuorum(leader) ? _elected.At : null;

    /// <summary>
    /// Samples one member as a Status probe would. The sample is true at one step between request and response, or there is no response.
    /// </summary>
    public void Sample(int index)
    {
        var member = _members[index];
        var responds = member.IsUp && !(member.IsStalled && _random.Next(3) == 0) && _random.Next(50) != 0;
        var early = Step * _random.NextDouble() * 0.9;
        var late = Step * _random.NextDouble() * 0.9;
        var before = _endpoints[index];
        var probes = before.Probes with
        {
            Sample = responds ? new StatusSample(before.Label, CreateStatus(member), Now - early, Now + late) : null,
            Members = responds ? _list : null,
            LastMemberId = member.Id,
        };
        _endpoints[index] = before with
        {
            Probes = probes,
            State = responds && member.ParticipatesInQuorum ? EndpointState.Healthy : EndpointState.WriteStalled,
        };
    }

    public void SampleAll()
    {
        for (var i = 0; i < _members.Count; i++)
        {
            Sample(i);
        }
    }

    public int Size => _members.Count;

    private void InjectRandomFault()
    {
        if (AreFaultsDisabled || _random.Next(8) != 0)
        {
            return;
        }

        var member = _members[_random.Next(_members.Count)];
        member = _random.Next(3) == 0 ? _members.Find(m => m.IsLeader) ?? member : member; // Faults on leaders are more interesting.
        switch (_random.Next(6))
        {
            case 0:
                member.IsStalled = !member.IsStalled;
                break;
            case 1:
                member.IsPartitioned = !member.IsPartitioned;
                break;
            case 2 when member.IsUp && member != RogueLeader:
                member.IsUp = false;
                member.IsLeader = false;
                member.LeaderId = 0;
                break;
            case 2 or 3:
                member.IsUp = true;
                break;
            case 4:
                member.ApplyRate = _random.Next(2) == 0 ? 1 : 50;
                break;
            default:
                member.IsStalled = member.IsPartitioned = false;
                break;
        }
    }

    /// <summary>Runs one step of a member: applying entries, timing out, and learning of a newer leader.</summary>
    private void StepMember(SimulatedMember member)
    {
        if (!member.IsUp)
        {
            return;
        }

        member.AppliedIndex = Math.Min(member.CommitIndex, member.AppliedIndex + (ulong)member.ApplyRate);
        if (member.IsStalled || member == RogueLeader)
        {
            if (member == RogueLeader)
            {
                member.CommitIndex += (ulong)_random.Next(3);
            }

            return;
        }

        // A leader from an older term that resumes learns of the newer term from the first member that it reaches.
        if (member.IsLeader && member.Id != _elected.Id && member.ParticipatesInQuorum
            && _members.Any(m => m != member && m.ParticipatesInQuorum))
        {
            member.IsLeader = false;
            member.LeaderId = 0;
        }

        var leader = FindLeader();
        if (leader is not null && leader != member && !member.IsPartitioned)
        {
            if (member.IsLeader && _random.Next(2) == 0)
            {
                // Acknowledgments that were in flight when the leader hung arrive before it learns of its successor.
                member.CommitIndex = Math.Min(member.CommitIndex + 1, (ulong)_terms.Count);
            }

            member.IsLeader = false;
            member.LeaderId = leader.Id;
            member.CommitIndex = Math.Max(member.CommitIndex, leader.CommitIndex);
            member.IsolatedSteps = 0;
        }
        else if (leader == member)
        {
            member.IsolatedSteps = 0;
        }
        else if (++member.IsolatedSteps > 10 + _random.Next(10))
        {
            member.IsLeader = false;
            member.LeaderId = 0;
        }
    }

    // Only the most recently elected member can be the leader, because a quorum has voted at its term.
    private SimulatedMember? FindLeader() =>
        _members.Find(m => m.Id == _elected.Id && m.IsLeader && m != RogueLeader && m.ParticipatesInQuorum && HasQuorum(m));

    private bool HasQuorum(SimulatedMember leader) =>
        leader.ParticipatesInQuorum && _members.Count(m => m.ParticipatesInQuorum) > _members.Count / 2;

    private void Elect()
    {
        var electorate = _members.Where(m => m.ParticipatesInQuorum && m != RogueLeader).ToList();
        if (_members.Count(m => m.ParticipatesInQuorum) <= _members.Count / 2 || electorate.Count == 0)
        {
            return;
        }

        _term++;
        _leaderlessSteps = 0;
        var winner = electorate[_random.Next(electorate.Count)];
        _elected = (winner.Id, Now);
        foreach (var voter in electorate)
        {
            voter.IsLeader = voter == winner;
            voter.LeaderId = winner.Id;
            voter.IsolatedSteps = 0;
        }

        Append(winner, 1); // A new leader starts with an empty entry at its own term.
    }

    private void Append(SimulatedMember leader, int entries)
    {
        for (var i = 0; i < entries; i++)
        {
            _terms.Add(_term);
        }

        leader.CommitIndex = (ulong)_terms.Count;
    }

    private MemberStatus CreateStatus(SimulatedMember member)
    {
        var term = member.AppliedIndex == 0 ? 1 : _terms[(int)Math.Min(member.AppliedIndex, (ulong)_terms.Count) - 1];
        if (member == RogueLeader)
        {
            term = RogueShowsSameTerm
                ? _members.Max(m => m == RogueLeader || m.AppliedIndex == 0 ? 1 : _terms[(int)m.AppliedIndex - 1]) : _term + 7;
        }

        return new MemberStatus
        {
            ClusterId = 0xc1,
            MemberId = member.Id,
            Revision = (long)member.AppliedIndex,
            Version = "3.5.0",
            Leader = member.LeaderId,
            Term = term,
            RaftIndex = member.CommitIndex,
            RaftAppliedIndex = member.AppliedIndex,
            DbSize = 1,
            DbSizeInUse = 1,
            DbSizeQuota = null,
            IsLearner = false,
            Errors = [],
            Alarms = [],
        };
    }
}
