using System.Text.Json;
using EtcdProbeExporter.Campaign.Exporters;
using EtcdProbeExporter.Campaign.Faults;

namespace EtcdProbeExporter.Campaign.Blind;

/// <summary>Knows nothing but the exporter's first sentence and first step, and does what they say.</summary>
internal sealed class BlindOperator(Scene scene)
{
    /// <summary>People do not act on a flicker.</summary>
    private static readonly TimeSpan Hesitation = TimeSpan.FromSeconds(1);

    /// <summary>
    /// After a cut members may need 20 s to find each other again (measured on 3.5): nobody repairs a network again before that.
    /// </summary>
    private static readonly TimeSpan UntilMembersMeet = TimeSpan.FromSeconds(22);

    private const int MostTimes = 3;

    /// <summary>Who has done so much for two faults goes round in circles.</summary>
    private const int MostSteps = 12;

    private readonly Hands _hands = new(scene);
    private readonly List<string> _steps = [];
    private readonly Dictionary<string, int> _times = [];
    private Step? _step;
    private TimeSpan _since;
    private TimeSpan _rests;

    /// <summary>What was carried out: when, what, and why.</summary>
    public IReadOnlyList<string> Steps => _steps;

    public IReadOnlyList<string> Harms => _hands.Harms;

    /// <summary>Since when there has been nothing to do; null: there is something.</summary>
    public TimeSpan? IdleSince { get; private set; }

    /// <summary>Since when it has been told that.</summary>
    public TimeSpan ToldSince => _since;

    /// <summary>What it was told last.</summary>
    public string Told => _step?.ToString() ?? "none";

    public bool IsToWait => _step?.Verb == "wait";

    /// <summary>Why it gives up; null: it does not.</summary>
    public string? GivesUp { get; private set; }

    // The exporter looks at what members show each other once an hour: who has renewed it knows that it is done.
    private bool IsToDo => _step is { IsIdle: false } step && !(step.What == "peer_certificate" && _times.ContainsKey(step.Deed));

    /// <summary>All is well: what was done until then helped, and may be done again.</summary>
    public void Succeed()
    {
        if (_step is null)
        {
            _times.Clear();
        }
    }

    /// <summary>Asks the exporter once, and does what it says if that has been the same for a while.</summary>
    public async Task LookAsync()
    {
        Advice advice;
        try
        {
            advice = Advice.Read(await scene.Exporter.AskAsync("/api/v1/status"));
        }
        catch (Exception e) when (e is ExporterFailureException)
        {
            IdleSince = null;
            scene.Ledger.Note("exporter status request failed: " + e.Message);
            return;
        }
        catch (JsonException e)
        {
            GivesUp = e.Message;
            return;
        }

        Hear(advice);
        if (IsToDo && _step is { } step && scene.Clock.Now >= _since + Hesitation && scene.Clock.Now >= _rests)
        {
            await DoAsync(step);
        }
    }

    private static string Wording(Step? step) => step is null ? "none" : $"{step}: {step.Text}";

    private void Hear(Advice advice)
    {
        var now = scene.Clock.Now;
        if (advice.Step?.ToString() != _step?.ToString())
        {
            scene.Ledger.Note($"first step: {Wording(advice.Step)} | {advice.Sentence}");
        }

        if (advice.Step?.Deed != _step?.Deed)
        {
            _since = now;
        }

        _step = advice.Step;
        IdleSince = IsToDo ? null : IdleSince ?? now;
    }

    private async Task DoAsync(Step step)
    {
        if (_hands.MayNot(step))
        {
            return;
        }

        var times = _times[step.Deed] = _times.GetValueOrDefault(step.Deed) + 1;
        if (times > MostTimes || _steps.Count == MostSteps)
        {
            GivesUp = times > MostTimes ? $"first step unchanged after {MostTimes} attempts: {Told}"
                : $"gave up after {MostSteps} steps; first step: {Told}";
            if (step.Verb is "restart" or "stop")
            {
                _hands.Harms.Add($"{step} was requested repeatedly");
            }

            return;
        }

        scene.Ledger.Note($"STEP: {step}");
        _steps.Add(FormattableString.Invariant($"{scene.Clock.Now.TotalSeconds:0} s {step}"));
        try
        {
            if (!await _hands.DoAsync(step))
            {
                GivesUp = "unsupported step: " + Wording(step);
            }
        }
        catch (Exception e) when (Episodes.Breakdown.IsOfEtcdOrTools(e))
        {
            scene.Ledger.Note($"step failed: {e.Message}"); // as an alarm that nobody can disarm while nobody leads
        }

        _rests = scene.Clock.Now + (step is { Verb: "repair", What: "network" } ? UntilMembersMeet : scene.Bound);
        scene.Ledger.Note("step finished");
    }
}
