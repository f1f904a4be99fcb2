using EtcdProbeExporter.Campaign.Client;
using EtcdProbeExporter.Campaign.Clusters;
using EtcdProbeExporter.Campaign.Exporters;
using EtcdProbeExporter.Campaign.Truth;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Campaign.Faults;

/// <summary>The role of the member that a fault should target. The member is selected when the fault is injected.</summary>
internal enum Victim
{
    Any,
    Leader,
    Follower,
}

/// <summary>Gives a fault access to the trial's cluster, exporter and independent client, and tracks which members have a fault.</summary>
internal sealed class Scene(Cluster cluster, IndependentClient client, Ledger ledger, EpisodeClock clock, TimeSpan bound) : IAsyncDisposable
{
    private readonly HashSet<EtcdMember> _ill = [];
    private readonly Dictionary<EtcdMember, TimeSpan> _letGo = [];
    private readonly List<IAsyncDisposable> _extras = [];
    private readonly List<Ailment> _ailments = [];

    public Cluster Cluster => cluster;

    public IndependentClient Client => client;

    public Ledger Ledger => ledger;

    public EpisodeClock Clock => clock;

    /// <summary>The time within which the exporter must report a change.</summary>
    public TimeSpan Bound => bound;

    public WatchedExporter Exporter { get; set; } = null!;

    /// <summary>The random number generator of the current fault. Its seed comes from the trial plan.</summary>
    public Random Random { get; set; } = new(0);

    public Victim Preferred { get; set; }

    /// <summary>The name of the fault that is being prepared or injected.</summary>
    public string Fault { get; set; } = "";

    /// <summary>The endpoints that replace members' own addresses in the exporter's configuration, for members behind a relay.</summary>
    public Dictionary<EtcdMember, string> Addresses { get; } = [];

    /// <summary>The configured endpoints that are not voting members of the cluster.</summary>
    public HashSet<string> Others { get; } = [];

    /// <summary>The file that replaces /etc/hosts for the exporter, or null to use the system's file.</summary>
    public string? Hosts { get; set; }

    /// <summary>The addresses that the independent client uses for endpoints that only the exporter can resolve.</summary>
    public Dictionary<string, string> Direct { get; } = [];

    /// <summary>The member and its relay, by fault name.</summary>
    public Dictionary<string, (EtcdMember Member, Relay Relay)> Relays { get; } = [];

    /// <summary>Additional settings for the cluster's entry in the exporter's configuration.</summary>
    public Dictionary<string, string> Settings { get; } = [];

    /// <summary>Additional top-level sections of the exporter's configuration.</summary>
    public Dictionary<string, string> Sections { get; } = [];

    /// <summary>All conditions that faults have left so far, including those that have ended.</summary>
    public IReadOnlyList<Ailment> Ailments
    {
        get
        {
            lock (_ailments)
            {
                return [.. _ailments];
            }
        }
    }

    /// <summary>The members whose data differs from that of the others.</summary>
    public HashSet<EtcdMember> Differing { get; } = [];

    /// <summary>The members that a CORRUPT alarm names although their data is intact.</summary>
    public HashSet<EtcdMember> Accused { get; } = [];

    /// <summary>A second, unrelated cluster, or null if no fault needs one.</summary>
    public Cluster? Foreign { get; set; }

    /// <summary>The libfaketime file that holds the offset of the exporter's clock.</summary>
    public string Clockwork { get; set; } = "";

    public Dictionary<string, string> Environment { get; } = [];

    /// <summary>A second exporter that monitors the same cluster. Its endpoint states and cluster metrics are checked too.</summary>
    public WatchedExporter? Second { get; set; }

    public Func<Task<WatchedExporter>> StartExporterAsync { get; set; } = null!;

    /// <summary>Rewrites the exporter's configuration from the current state and reloads it.</summary>
    public Func<Task> ConfigureExporterAsync { get; set; } = null!;

    public string EndpointOf(EtcdMember member) => Addresses.GetValueOrDefault(member, member.Endpoint);

    /// <summary>Returns whether the member is running and has no active fault.</summary>
    public bool IsWell(EtcdMember member) => member.Runs && !_ill.Contains(member);

    /// <summary>Selects a healthy member, preferably with the planned role, and reserves it until it is released.</summary>
    public EtcdMember Take()
    {
        var well = cluster.Members.Where(IsWell).ToList();
        well = well.Exists(IsBack) ? well.FindAll(IsBack) : well;
        var leader = client.LeaderEndpoint();
        var wanted = Preferred switch
        {
            Victim.Leader => well.Where(m => EndpointOf(m) == leader),
            Victim.Follower => well.Where(m => EndpointOf(m) != leader),
            _ => well,
        };
        var from = wanted.ToList() is { Count: > 0 } some ? some : well;
        var member = from.Count > 0 ? from[Random.Next(from.Count)] : throw new InvalidOperationException("no healthy member");
        _ill.Add(member);
        ledger.Take(EndpointOf(member));
        ledger.Note($"{Fault}: {member.Name} ({EndpointOf(member)}){(EndpointOf(member) == leader ? ", the leader" : "")}");
        return member;
    }

    /// <summary>Reserves the member behind the current fault's relay.</summary>
    public (EtcdMember Member, Relay Relay) TakeRelayed()
    {
        var relayed = Relays[Fault];
        if (!_ill.Add(relayed.Member))
        {
            throw new InvalidOperationException($"{relayed.Member.Name} already has a fault");
        }

        ledger.Note($"{Fault}: {relayed.Member.Name} ({EndpointOf(relayed.Member)})");
        return relayed;
    }

    public void LetGo(EtcdMember member)
    {
        _ill.Remove(member);
        _letGo[member] = clock.Now;
    }

    /// <summary>
    /// Returns whether the member has responded since its last fault. A starting member serves no clients until it has joined. If its WAL
    /// hangs before then, it is unresponsive rather than write-stalled.
    /// </summary>
    private bool IsBack(EtcdMember member) => !_letGo.TryGetValue(member, out var at)
        || client.SamplesOf(EndpointOf(member)).Any(sample => sample.Start > at && sample.Ending == Ending.Done);

    /// <summary>Returns another healthy member, or the given member if there is none.</summary>
    public EtcdMember Helper(EtcdMember not) => cluster.Members.FirstOrDefault(m => m != not && IsWell(m)) ?? not;

    public T Own<T>(T extra)
        where T : IAsyncDisposable
    {
        _extras.Add(extra);
        return extra;
    }

    /// <summary>Injects a fault into one member. See <see cref="Ledger.HoldAsync"/>.</summary>
    public async Task<Repair> HoldAsync(EtcdMember member, Injury injury, Func<Task> begin, Func<Task> end, Place at = Place.Process)
    {
        var finish = await ledger.HoldAsync([injury], begin, end);
        return Leave(new Ailment(at, member, begin, finish) { IsCertain = injury.Demanded });
    }

    /// <summary>Records an active condition. Returns a function that removes it unless it has already ended.</summary>
    public Repair Leave(Ailment ailment)
    {
        lock (_ailments)
        {
            _ailments.Add(ailment);
        }

        return () => ailment.Ended is null ? EndAsync(ailment) : Task.CompletedTask;
    }

    public async Task EndAsync(Ailment ailment)
    {
        await ailment.EndAsync();
        Over(ailment);
    }

    /// <summary>Marks a condition as ended without running its repair, for example because the affected process was replaced.</summary>
    public void Over(Ailment ailment)
    {
        ailment.Ended = clock.Now;
        if (ailment.Member is { } member)
        {
            LetGo(member);
        }
    }

    /// <summary>Records problems that the exporter must report, and waits until it does or the deadline passes.</summary>
    /// <param name="patience">The time within which the exporter must report the problems.</param>
    /// <param name="what">The problems, as they appear in <see cref="Look.Troubles"/>.</param>
    /// <param name="repair">Removes the cause, or null if no repair is needed.</param>
    public async Task<Repair> TroubleAsync(TimeSpan patience, IReadOnlyList<string> what, Repair? repair = null)
    {
        var troubles = what.Select(w => new Trouble(Fault, w, clock.Now, patience)).ToList();
        ledger.Troubles.AddRange(troubles);
        await Condition.EventuallyAsync(
            () => Task.FromResult(troubles.TrueForAll(t => Exporter.Newest?.Troubles.Contains(t.What) == true)
                || clock.Now > troubles[0].From + patience),
            2 * patience,
            "the detection deadline has passed");
        return async () =>
        {
            troubles.ForEach(t => t.To = clock.Now);
            await (repair?.Invoke() ?? Task.CompletedTask);
        };
    }

    public Injury On(EtcdMember member, IReadOnlyList<string> states) => new(Fault, EndpointOf(member), states);

    public async ValueTask DisposeAsync()
    {
        foreach (var extra in Enumerable.Reverse(_extras))
        {
            await extra.DisposeAsync();
        }
    }
}
