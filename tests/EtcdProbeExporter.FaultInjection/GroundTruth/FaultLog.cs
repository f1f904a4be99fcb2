namespace EtcdProbeExporter.FaultInjection.GroundTruth;

/// <summary>Records everything that the fault injector did in one trial, and what the exporter must report as a result.</summary>
internal sealed class FaultLog(TrialClock clock)
{
    private readonly List<FaultEffect> _effects = [];
    private readonly List<(TimeSpan At, int Voters)> _voterCounts = [];
    private readonly HashSet<string> _allowedFindings = [];
    private readonly List<(TimeSpan At, string Message)> _entries = [];

    public IReadOnlyList<FaultEffect> Effects => _effects;

    /// <summary>The consistency violations and split brain states that the faults justify. See <see cref="Allow"/>.</summary>
    public IReadOnlySet<string> AllowedFindings => _allowedFindings;

    /// <summary>The consistency violations that the exporter must report.</summary>
    public HashSet<string> RequiredViolations { get; } = [];

    public List<ExpectedProblem> ExpectedProblems { get; } = [];

    /// <summary>The time at which the first fault was injected.</summary>
    public TimeSpan FirstFaultAt { get; private set; } = TimeSpan.MaxValue;

    /// <summary>Pages that are allowed because of the severity of a fault.</summary>
    public HashSet<string> AllowedPages { get; } = [];

    /// <summary>Tickets that are required because of the member that a fault targeted.</summary>
    public HashSet<string> RequiredTickets { get; } = [];

    public IReadOnlyList<(TimeSpan At, string Message)> Entries => _entries;

    /// <summary>The period during which each endpoint existed.</summary>
    public Dictionary<string, (TimeSpan From, TimeSpan To)> EndpointLifetimes { get; } = [];

    /// <summary>The endpoints that a fault targeted, however briefly, and when.</summary>
    public List<(TimeSpan At, string Endpoint)> TargetedEndpoints { get; } = [];

    /// <summary>The endpoints whose data was corrupted, and when. Corruption persists, however late a hash comparison detects it.</summary>
    public List<(TimeSpan At, string Endpoint)> CorruptedEndpoints { get; } = [];

    public void RecordTarget(string endpoint) => TargetedEndpoints.Add((clock.Now, endpoint));

    public void Write(string message)
    {
        lock (_entries)
        {
            _entries.Add((clock.Now, message));
        }
    }

    public void BeginFault(string name)
    {
        FirstFaultAt = Min(FirstFaultAt, clock.Now);
        Write($"injecting fault: {name}");
    }

    public void Add(FaultEffect effect) => _effects.Add(effect);

    public void Allow(string finding) => _allowedFindings.Add(finding);

    public void RequireViolation(string violation) => RequiredViolations.Add(violation);

    public void SetVoterCount(int voters) => _voterCounts.Add((clock.Now, voters));

    /// <summary>Returns the number of voting members, or null if it is unknown or changed during the window.</summary>
    public int? GetVoterCount(TimeSpan from, TimeSpan to) =>
        _voterCounts.Exists(v => v.At > from && v.At <= to)
            ? null
            : _voterCounts.LastOrDefault(v => v.At <= from) is { Voters: > 0 } last
            ? last.Voters
            : null;

    /// <summary>
    /// Records the effects and injects the fault. Returns a function that repairs the fault and marks the effects as ended.
    /// </summary>
    public async Task<Func<Task>> InjectAsync(IReadOnlyList<FaultEffect> effects, Func<Task> inject, Func<Task> repair)
    {
        foreach (var effect in effects)
        {
            effect.StartedAt = clock.Now;
            Add(effect);
        }

        try
        {
            await inject();
        }
        catch
        {
            foreach (var effect in effects)
            {
                effect.RepairStartedAt = effect.EndedAt = clock.Now;
            }

            throw;
        }

        foreach (var effect in effects)
        {
            effect.ConfirmedAt = clock.Now;
        }

        return async () =>
        {
            foreach (var effect in effects)
            {
                effect.RepairStartedAt = Min(effect.RepairStartedAt, clock.Now);
            }

            await repair();
            foreach (var effect in effects)
            {
                effect.EndedAt = clock.Now;
            }
        };
    }

    private static TimeSpan Min(TimeSpan a, TimeSpan b) => a < b ? a : b;
}
