using EtcdProbeExporter.Campaign.Client;
using EtcdProbeExporter.Campaign.Clusters;
using EtcdProbeExporter.Campaign.Exporters;
using EtcdProbeExporter.Campaign.Truth;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Campaign.Faults;

/// <summary>Whom a fault is done to. Which member that is, is known when it begins.</summary>
internal enum Victim
{
    Any,
    Leader,
    Follower,
}

/// <summary>One episode's cluster and what watches it, as a fault meets them.</summary>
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

    /// <summary>Within which the exporter must have seen what is so.</summary>
    public TimeSpan Bound => bound;

    public WatchedExporter Exporter { get; set; } = null!;

    /// <summary>Of the fault that begins: drawn from the seed before anything was started.</summary>
    public Random Random { get; set; } = new(0);

    public Victim Preferred { get; set; }

    /// <summary>Name of the fault that begins.</summary>
    public string Fault { get; set; } = "";

    /// <summary>Endpoints of the exporter's configuration, in place of the members' own where a fault stands between.</summary>
    public Dictionary<EtcdMember, string> Addresses { get; } = [];

    /// <summary>Endpoints of the configuration that are no voters of the cluster.</summary>
    public HashSet<string> Others { get; } = [];

    /// <summary>The file that stands in for /etc/hosts; null: the machine's own.</summary>
    public string? Hosts { get; set; }

    /// <summary>Where the independent client finds an endpoint whose name only the exporter knows.</summary>
    public Dictionary<string, string> Direct { get; } = [];

    /// <summary>Of each fault that needs one: the member, and what stands before it.</summary>
    public Dictionary<string, (EtcdMember Member, Relay Relay)> Relays { get; } = [];

    /// <summary>Settings of the cluster in the exporter's configuration, beside the usual ones.</summary>
    public Dictionary<string, string> Settings { get; } = [];

    /// <summary>Settings beside the clusters.</summary>
    public Dictionary<string, string> Sections { get; } = [];

    /// <summary>All that was left wrong so far, with what is over.</summary>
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

    /// <summary>Members whose data are not those of the others.</summary>
    public HashSet<EtcdMember> Differing { get; } = [];

    /// <summary>Members whose data differ by the word of an alarm, and do not.</summary>
    public HashSet<EtcdMember> Accused { get; } = [];

    /// <summary>Another cluster.</summary>
    public Cluster? Foreign { get; set; }

    /// <summary>The file that says how far the exporter's clock is off.</summary>
    public string Clockwork { get; set; } = "";

    public Dictionary<string, string> Environment { get; } = [];

    /// <summary>A second exporter that watches the same cluster, judged as the first.</summary>
    public WatchedExporter? Second { get; set; }

    public Func<Task<WatchedExporter>> StartExporterAsync { get; set; } = null!;

    /// <summary>Writes the exporter's configuration anew, from what is so now, and has it loaded.</summary>
    public Func<Task> ConfigureExporterAsync { get; set; } = null!;

    public string EndpointOf(EtcdMember member) => Addresses.GetValueOrDefault(member, member.Endpoint);

    /// <summary>Whether it runs and nothing is done to it now.</summary>
    public bool IsWell(EtcdMember member) => member.Runs && !_ill.Contains(member);

    /// <summary>A member that is well, preferably of the kind that was drawn, and is not taken twice until it is let go.</summary>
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

    /// <summary>The member that this fault's relay was put before.</summary>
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
    /// It has answered since its last fault. One that starts serves no client before it has joined: if its log hangs then, it is silent,
    /// and that is another fault than a log that hangs.
    /// </summary>
    private bool IsBack(EtcdMember member) => !_letGo.TryGetValue(member, out var at)
        || client.SamplesOf(EndpointOf(member)).Any(sample => sample.Start > at && sample.Ending == Ending.Done);

    /// <summary>Another member that is well, or the same where there is no other.</summary>
    public EtcdMember Helper(EtcdMember not) => cluster.Members.FirstOrDefault(m => m != not && IsWell(m)) ?? not;

    public T Own<T>(T extra)
        where T : IAsyncDisposable
    {
        _extras.Add(extra);
        return extra;
    }

    /// <summary>Holds a injury of one member; see <see cref="Ledger.HoldAsync"/>.</summary>
    public async Task<Repair> HoldAsync(EtcdMember member, Injury injury, Func<Task> begin, Func<Task> end, Place at = Place.Process)
    {
        var finish = await ledger.HoldAsync([injury], begin, end);
        return Leave(new Ailment(at, member, begin, finish) { IsCertain = injury.Demanded });
    }

    /// <summary>Something is wrong from now on. What is returned takes it away, unless somebody else did so before.</summary>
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

    /// <summary>It is gone, without its own end: the process that it was done to is.</summary>
    public void Over(Ailment ailment)
    {
        ailment.Ended = clock.Now;
        if (ailment.Member is { } member)
        {
            LetGo(member);
        }
    }

    /// <summary>
    /// Something beside the states of endpoints must be told from now on. Returns when it is, or had the time to be.
    /// </summary>
    /// <param name="patience">Within which it must be told.</param>
    /// <param name="what">As <see cref="Look.Troubles"/> has it.</param>
    /// <param name="repair">Takes away what brought it about; null: nothing has to be.</param>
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
