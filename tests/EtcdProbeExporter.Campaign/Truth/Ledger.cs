namespace EtcdProbeExporter.Campaign.Truth;

/// <summary>Records everything that the fault injector did in one trial, and what the exporter must report as a result.</summary>
internal sealed class Ledger(EpisodeClock clock)
{
    private readonly List<Injury> _injuries = [];
    private readonly List<(TimeSpan At, int Voters)> _voters = [];
    private readonly HashSet<string> _allowed = [];
    private readonly List<(TimeSpan At, string What)> _deeds = [];

    public IReadOnlyList<Injury> Injuries => _injuries;

    /// <summary>The consistency violations and split brain states that the faults justify. See <see cref="Allow"/>.</summary>
    public IReadOnlySet<string> Allowed => _allowed;

    /// <summary>The consistency violations that the exporter must report.</summary>
    public HashSet<string> Expected { get; } = [];

    public List<Trouble> Troubles { get; } = [];

    /// <summary>The time at which the first fault was injected.</summary>
    public TimeSpan FirstFault { get; private set; } = TimeSpan.MaxValue;

    /// <summary>Pages that are allowed because of the severity of a fault.</summary>
    public HashSet<string> MayPage { get; } = [];

    /// <summary>Tickets that are required because of the member that a fault targeted.</summary>
    public HashSet<string> Tickets { get; } = [];

    public IReadOnlyList<(TimeSpan At, string What)> Deeds => _deeds;

    /// <summary>The period during which each endpoint existed.</summary>
    public Dictionary<string, (TimeSpan From, TimeSpan To)> Lives { get; } = [];

    /// <summary>The endpoints that a fault targeted, however briefly, and when.</summary>
    public List<(TimeSpan At, string Endpoint)> Taken { get; } = [];

    /// <summary>The endpoints whose data was corrupted, and when. Corruption persists, however late a hash comparison detects it.</summary>
    public List<(TimeSpan At, string Endpoint)> Corrupted { get; } = [];

    public void Take(string endpoint) => Taken.Add((clock.Now, endpoint));

    public void Note(string what)
    {
        lock (_deeds)
        {
            _deeds.Add((clock.Now, what));
        }
    }

    public void BeginFault(string name)
    {
        FirstFault = Min(FirstFault, clock.Now);
        Note($"injecting fault: {name}");
    }

    public void Add(Injury injury) => _injuries.Add(injury);

    public void Allow(string violationOrVerdict) => _allowed.Add(violationOrVerdict);

    public void Expect(string violation) => Expected.Add(violation);

    public void SetVoters(int voters) => _voters.Add((clock.Now, voters));

    /// <summary>Returns the number of voting members, or null if it is unknown or changed during the window.</summary>
    public int? VotersIn(TimeSpan from, TimeSpan to) =>
        _voters.Exists(v => v.At > from && v.At <= to)
            ? null
            : _voters.LastOrDefault(v => v.At <= from) is { Voters: > 0 } last
            ? last.Voters
            : null;

    /// <summary>
    /// Records the effects and injects the fault. Returns a function that repairs the fault and marks the effects as ended.
    /// </summary>
    public async Task<Func<Task>> HoldAsync(IReadOnlyList<Injury> injuries, Func<Task> begin, Func<Task> end)
    {
        foreach (var injury in injuries)
        {
            injury.From = clock.Now;
            Add(injury);
        }

        try
        {
            await begin();
        }
        catch
        {
            foreach (var injury in injuries)
            {
                injury.Ending = injury.To = clock.Now;
            }

            throw;
        }

        foreach (var injury in injuries)
        {
            injury.Confirmed = clock.Now;
        }

        return async () =>
        {
            foreach (var injury in injuries)
            {
                injury.Ending = Min(injury.Ending, clock.Now);
            }

            await end();
            foreach (var injury in injuries)
            {
                injury.To = clock.Now;
            }
        };
    }

    private static TimeSpan Min(TimeSpan a, TimeSpan b) => a < b ? a : b;
}
