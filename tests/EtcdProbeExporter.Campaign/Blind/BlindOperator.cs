using System.Text.Json;
using EtcdProbeExporter.Campaign.Exporters;
using EtcdProbeExporter.Campaign.Faults;

namespace EtcdProbeExporter.Campaign.Blind;

/// <summary>Simulates an operator who sees only the exporter's incident summary and first step, and carries out that step.</summary>
internal sealed class BlindOperator(Scene scene)
{
    /// <summary>How long a step must stay the same before it is carried out. A person would not act on a flicker.</summary>
    private static readonly TimeSpan Hesitation = TimeSpan.FromSeconds(1);

    /// <summary>The wait after a network repair. Members can take 20 s to reconnect after a partition (measured on 3.5).</summary>
    private static readonly TimeSpan UntilMembersMeet = TimeSpan.FromSeconds(22);

    private const int MostTimes = 3;

    /// <summary>The step limit of a trial. More steps than this for two faults indicate a loop.</summary>
    private const int MostSteps = 12;

    private readonly Hands _hands = new(scene);
    private readonly List<string> _steps = [];
    private readonly Dictionary<string, int> _times = [];
    private Step? _step;
    private TimeSpan _since;
    private TimeSpan _rests;

    /// <summary>The steps that were carried out, each with its time and cause.</summary>
    public IReadOnlyList<string> Steps => _steps;

    public IReadOnlyList<string> Harms => _hands.Harms;

    /// <summary>The time since which there has been nothing to do, or null if a step is pending.</summary>
    public TimeSpan? IdleSince { get; private set; }

    /// <summary>The time since which the exporter has recommended the current step.</summary>
    public TimeSpan ToldSince => _since;

    /// <summary>A description of the most recently recommended step.</summary>
    public string Told => _step?.ToString() ?? "none";

    public bool IsToWait => _step?.Verb == "wait";

    /// <summary>The reason that the operator gave up, or null if it has not.</summary>
    public string? GivesUp { get; private set; }

    // The exporter checks peer certificates only once an hour, so that step is ignored after one renewal.
    private bool IsToDo => _step is { IsIdle: false } step && !(step.What == "peer_certificate" && _times.ContainsKey(step.Deed));

    /// <summary>Resets the attempt counts after a recovery, so that the same steps can be used for the next fault.</summary>
    public void Succeed()
    {
        if (_step is null)
        {
            _times.Clear();
        }
    }

    /// <summary>Fetches the exporter's first step and carries it out if it has been stable for long enough.</summary>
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
            scene.Ledger.Note($"step failed: {e.Message}"); // For example, an alarm cannot be disarmed without a leader.
        }

        _rests = scene.Clock.Now + (step is { Verb: "repair", What: "network" } ? UntilMembersMeet : scene.Bound);
        scene.Ledger.Note("step finished");
    }
}
