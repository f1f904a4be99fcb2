using EtcdProbeExporter.Campaign.Episodes;
using EtcdProbeExporter.Campaign.Faults;

namespace EtcdProbeExporter.Campaign.Blind;

/// <summary>
/// Runs one remediation trial. It injects faults and leaves all repairs to an operator that follows the exporter's first step.
/// </summary>
internal sealed class BlindEpisode(BlindPlan plan, Origin origin)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(450);

    /// <summary>How long the trial waits without progress. No fault that ends by itself lasts longer.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(40);

    /// <summary>How long the trial waits without progress while the first step is to wait.</summary>
    private static readonly TimeSpan PatienceToWait = TimeSpan.FromMinutes(2.5);

    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(5);

    /// <summary>How long an injection may block the operator. One that takes longer may need the operator to act first.</summary>
    private static readonly TimeSpan SetsInWithin = TimeSpan.FromSeconds(5);

    private readonly Queue<PlannedFault> _faults = new(plan.Episode.Faults);
    private readonly List<Task> _work = [];

    public async Task<(BlindResult Result, string Evidence)> RunAsync()
    {
        var episode = plan.Episode;
        var result = new BlindResult
        {
            Seed = episode.Seed,
            Number = episode.Number,
            Faults = [.. episode.Faults.Select(f => f.Fault.Name)],
            Timing = plan.Timing.ToString().ToLowerInvariant(),
            Releases = [.. episode.Cluster.Releases.Distinct()],
            Members = episode.Cluster.Members,
            Began = DateTimeOffset.UtcNow,
            Revision = origin.Revision,
            AtHand = origin.Releases,
            Arguments = origin.Arguments,
        };
        (BlindResult, string)? played = null;
        try
        {
            await using var stage = await Stage.SetAsync(episode);
            played = await PlayedAsync(stage, result);
        }
        catch (Exception e) when (played is null)
        {
            return (result with { Void = e.Message.Split('\n')[0] }, e.ToString());
        }
        catch (Exception e) when (Breakdown.IsOfEtcdOrTools(e))
        {
            // A cleanup failure does not discard a completed result.
        }

        return played!.Value;
    }

    private async Task<(BlindResult Result, string Evidence)> PlayedAsync(Stage stage, BlindResult result)
    {
        await stage.CalmAsync("at the start");
        await stage.WarmAsync();
        var operated = new BlindOperator(stage.Scene);
        var why = await PlayAsync(stage, operated);
        stage.Ledger.Note(why is null ? "RECOVERED" : "NOT RECOVERED: " + why);
        await stage.Scene.Exporter.EndWatchAsync();
        await CleanUpAsync(stage);
        result = result with
        {
            Seconds = Math.Round(stage.Clock.Now.TotalSeconds),
            NotHealed = why ?? stage.Scene.Exporter.Problems.Select(p => "exporter: " + p).FirstOrDefault(),
            Harms = [.. operated.Harms.Distinct()],
            Steps = operated.Steps,
            NotApplied = stage.NotApplied,
        };
        return (result, EvidenceText.Of(stage, ("plan", [plan.ToString()]), ("harm", result.Harms)));
    }

    /// <summary>
    /// Runs until the cluster is healthy and no step remains. Returns null on recovery, or else the reason for the failure.
    /// </summary>
    private async Task<string?> PlayAsync(Stage stage, BlindOperator operated)
    {
        var clock = stage.Clock;
        var (next, changed) = ((TimeSpan?)clock.Now, clock.Now);
        TimeSpan? wellSince = null;
        while (true)
        {
            if (_faults.Count > 0 && next <= clock.Now)
            {
                await BeginAsync(stage, _faults.Dequeue());
                next = plan.Timing == Timing.After ? null : clock.Now + plan.Gap;
                changed = clock.Now;
            }

            var done = operated.Steps.Count;
            await operated.LookAsync();
            var isOver = _work.TrueForAll(w => w.IsCompleted);
            changed = operated.Steps.Count > done || !isOver ? clock.Now : operated.ToldSince > changed ? operated.ToldSince : changed;
            wellSince = IsWell(stage) ? wellSince ?? clock.Now : null;
            if (wellSince is not null && operated.IdleSince is not null)
            {
                operated.Succeed();
            }

            if (operated.GivesUp is { } why)
            {
                return why;
            }

            if (_faults.Count > 0)
            {
                next ??= isOver && wellSince is not null ? clock.Now + plan.Gap : null;
            }
            else if (isOver && clock.Now > changed + plan.Episode.Bound && Lasts(wellSince) && Lasts(operated.IdleSince)
                && (await stage.Client.UnreadableAsync()).Count == 0)
            {
                return null;
            }

            if (clock.Now > changed + (operated.IsToWait ? PatienceToWait : Patience) + plan.Gap || clock.Now > Longest)
            {
                return $"{(wellSince is null ? "cluster is unhealthy" : "cluster is healthy")}; first step: {operated.Told}";
            }

            await Task.Delay(Pause);
        }

        bool Lasts(TimeSpan? since) => since + plan.Episode.Bound < clock.Now;
    }

    private static bool IsWell(Stage stage) => !stage.Scene.Ailments.Any(a => a.Ended is null && a.MustGo)
        && stage.Scene.Differing.Count == 0
        && stage.Client.IsCalmFor(TimeSpan.FromSeconds(1.5), TimeSpan.FromSeconds(1));

    // The operator does not act during an injection, unless the injection takes long.
    private async Task BeginAsync(Stage stage, PlannedFault fault)
    {
        var begin = stage.BeginAsync(fault);
        _work.Add(fault.Fault.EndsByItself ? EndAsync(stage, fault, begin) : begin);
        if (!fault.Fault.GoesOn)
        {
            await Task.WhenAny(begin, Task.Delay(SetsInWithin));
        }
    }

    private static async Task EndAsync(Stage stage, PlannedFault fault, Task<Repair> begin)
    {
        var repair = await begin;
        await Task.Delay(fault.Hold);
        stage.Ledger.Note($"{fault.Fault.Name}: ending without intervention");
        for (var until = stage.Clock.Now + Patience; stage.Clock.Now < until;)
        {
            try
            {
                await repair();
                return;
            }
            catch (Exception e) when (Breakdown.IsOfEtcdOrTools(e))
            {
                stage.Ledger.Note($"ending the fault failed: {e.Message}");
                await Task.Delay(Pause);
            }
        }
    }

    // Removes the conditions that block a process, because they would also block its shutdown.
    private async Task CleanUpAsync(Stage stage)
    {
        foreach (var ailment in stage.Scene.Ailments.Where(a => a.Ended is null && a.Place is (Place.Disk or Place.Work)).ToList())
        {
            try
            {
                await stage.Scene.EndAsync(ailment);
            }
            catch (Exception e) when (Breakdown.IsOfEtcdOrTools(e))
            {
                // The process has already exited.
            }
        }

        await Task.WhenAll(_work).WaitAsync(TimeSpan.FromMinutes(1));
    }
}
