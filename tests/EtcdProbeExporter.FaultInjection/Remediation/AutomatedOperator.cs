using System.Text.Json;
using EtcdProbeExporter.FaultInjection.Trials;
using EtcdProbeExporter.FaultInjection.Exporters;
using EtcdProbeExporter.FaultInjection.Faults;

namespace EtcdProbeExporter.FaultInjection.Remediation;

/// <summary>Simulates an operator who sees only the exporter's incident summary and first step, and carries out that step.</summary>
internal sealed class AutomatedOperator(FaultContext context)
{
    /// <summary>How long a step must stay the same before it is carried out. A person would not act on a flicker.</summary>
    private static readonly TimeSpan DebounceDelay = TimeSpan.FromSeconds(1);

    /// <summary>The wait after a network repair. Members can take 20 s to reconnect after a partition (measured on 3.5).</summary>
    private static readonly TimeSpan PeerReconnectDelay = TimeSpan.FromSeconds(22);

    private static readonly TimeSpan MinReadOnlyTimeout = TimeSpan.FromSeconds(30);

    private const int MaxAttemptsPerStep = 3;

    /// <summary>The step limit of a trial. More steps than this for two faults indicate a loop.</summary>
    private const int MaxSteps = 12;

    private readonly RemediationExecutor _executor = new(context);
    private readonly List<string> _steps = [];
    private readonly List<(TimeSpan At, ReportedStep Step)> _disruptions = [];
    private readonly Dictionary<string, int> _attempts = [];
    private ReportedStep? _currentStep;
    private TimeSpan _currentStepSince;
    private TimeSpan _nextStepAt;

    /// <summary>The steps that were carried out, each with its time and cause.</summary>
    public IReadOnlyList<string> Steps => _steps;

    /// <summary>The disruptive steps that were carried out.</summary>
    public IReadOnlyList<(TimeSpan At, ReportedStep Step)> Disruptions => _disruptions;

    /// <summary>The harm of repeating a disruptive step that does not help, or null if that did not happen.</summary>
    public string? RepetitionHarm { get; private set; }

    public bool HasEffectiveStep { get; private set; }

    /// <summary>The first read-only step that outlasted <see cref="ReadOnlyTimeout"/>, or null if none has.</summary>
    public string? ReadOnlyStep { get; private set; }

    /// <summary>How long the exporter has to replace a read-only step. It confirms a disruptive one over several intervals.</summary>
    public TimeSpan ReadOnlyTimeout => 3 * context.Deadline > MinReadOnlyTimeout ? 3 * context.Deadline : MinReadOnlyTimeout;

    /// <summary>The time since which every step has been read-only, or null if the current step is not.</summary>
    public TimeSpan? InvestigatingSince { get; private set; }

    /// <summary>The time since which there has been nothing to do, or null if a step is pending.</summary>
    public TimeSpan? IdleSince { get; private set; }

    /// <summary>The time since which the exporter has recommended the current step.</summary>
    public TimeSpan CurrentStepSince => _currentStepSince;

    /// <summary>A description of the most recently recommended step.</summary>
    public string CurrentStepText => _currentStep?.ToString() ?? "none";

    public bool IsWaiting => _currentStep?.Action == "wait";

    /// <summary>The reason that the operator gave up, or null if it has not.</summary>
    public string? GiveUpReason { get; private set; }

    // The exporter checks peer certificates only once an hour, so that step is ignored after one renewal.
    private bool HasPendingStep =>
        _currentStep is { IsPassive: false } step && !(step.Target == "peer_certificate" && _attempts.ContainsKey(step.Key));

    /// <summary>Resets the attempt counts after a recovery, so that the same steps can be used for the next fault.</summary>
    public void OnRecovered()
    {
        if (_currentStep is null)
        {
            _attempts.Clear();
        }
    }

    /// <summary>Fetches the exporter's first step and carries it out if it has been stable for long enough.</summary>
    public async Task PollAsync()
    {
        ReportedAdvice advice;
        try
        {
            advice = ReportedAdvice.Parse(await context.Exporter.GetStringAsync("/api/v1/status"));
        }
        catch (Exception e) when (e is ExporterFailureException)
        {
            IdleSince = null;
            context.FaultLog.Write("exporter status request failed: " + e.Message);
            return;
        }
        catch (JsonException e)
        {
            GiveUpReason = e.Message;
            return;
        }

        UpdateCurrentStep(advice);
        if (_currentStep is not { } step || context.Clock.Now < _nextStepAt)
        {
            return;
        }

        if (HasPendingStep && context.Clock.Now - _currentStepSince >= DebounceDelay)
        {
            await ExecuteAsync(step);
        }
    }

    /// <summary>
    /// Records that the advice ended at the current read-only step, and repairs the faults without it so that the advice during recovery is
    /// still checked. Returns false if there was nothing that could be repaired.
    /// </summary>
    public async Task<bool> RepairWithoutAdviceAsync()
    {
        ReadOnlyStep ??= CurrentStepText;
        context.FaultLog.Write($"READ-ONLY: {CurrentStepText}; repairing without advice");
        try
        {
            return await _executor.RepairAllAsync();
        }
        catch (Exception e) when (AbortedTrial.IsInfrastructureError(e))
        {
            context.FaultLog.Write($"repair failed: {e.Message}");
            return false;
        }
        finally
        {
            (InvestigatingSince, _nextStepAt) = (null, context.Clock.Now + PeerReconnectDelay);
        }
    }

    private static string FormatStep(ReportedStep? step) => step is null ? "none" : $"{step}: {step.Text}";

    private void UpdateCurrentStep(ReportedAdvice advice)
    {
        var now = context.Clock.Now;
        if (advice.Step?.ToString() != _currentStep?.ToString())
        {
            context.FaultLog.Write($"first step: {FormatStep(advice.Step)} | {advice.Summary}");
        }

        if (advice.Step?.Key != _currentStep?.Key)
        {
            _currentStepSince = now;
        }

        _currentStep = advice.Step;
        InvestigatingSince = _currentStep is { IsInvestigation: true } ? InvestigatingSince ?? now : null;
        IdleSince = HasPendingStep ? null : IdleSince ?? now;
    }

    private async Task ExecuteAsync(ReportedStep step)
    {
        if (_executor.IsBlockedByMaintenance(step))
        {
            return;
        }

        var attempts = _attempts[step.Key] = _attempts.GetValueOrDefault(step.Key) + 1;
        if (attempts > MaxAttemptsPerStep || _steps.Count == MaxSteps)
        {
            GiveUpReason = attempts > MaxAttemptsPerStep ? $"first step unchanged after {MaxAttemptsPerStep} attempts: {CurrentStepText}"
                : $"gave up after {MaxSteps} steps; first step: {CurrentStepText}";
            if (step.IsDisruptive)
            {
                RepetitionHarm = $"{step} was requested repeatedly";
            }

            return;
        }

        context.FaultLog.Write($"STEP: {step}");
        _steps.Add(FormattableString.Invariant($"{context.Clock.Now.TotalSeconds:0} s {step}"));
        if (!RemediationExecutor.Supports(step.Action, step.Target))
        {
            GiveUpReason = "unsupported step: " + FormatStep(step);
            return;
        }

        if (step.IsDisruptive)
        {
            _disruptions.Add((context.Clock.Now, step));
        }

        try
        {
            HasEffectiveStep |= await _executor.ExecuteAsync(step);
        }
        catch (Exception e) when (AbortedTrial.IsInfrastructureError(e))
        {
            context.FaultLog.Write($"step failed: {e.Message}"); // For example, an alarm cannot be disarmed without a leader.
        }

        _nextStepAt = context.Clock.Now + step switch
        {
            { Action: "repair", Target: "network" } => PeerReconnectDelay,
            { Action: "relieve" } => 5 * context.Deadline, // A degradation is reported until a quiet period of 12 intervals has passed.
            _ => context.Deadline,
        };
        context.FaultLog.Write("step finished");
    }
}
