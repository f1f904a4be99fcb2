using EtcdProbeExporter.Campaign.Client;
using EtcdProbeExporter.Campaign.Exporters;
using EtcdProbeExporter.Campaign.Faults;
using EtcdProbeExporter.Campaign.Truth;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Campaign.Episodes;

/// <summary>
/// Runs one trial. It waits for a healthy cluster, injects and repairs the faults, waits for recovery, and then checks everything that the
/// exporter reported.
/// </summary>
/// <param name="plan">The trial plan.</param>
/// <param name="origin">The details of the run, which are copied into the result.</param>
internal sealed class Episode(EpisodePlan plan, Origin origin)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(90);

    public async Task<(EpisodeResult Result, string Evidence)> RunAsync()
    {
        var result = new EpisodeResult
        {
            Seed = plan.Seed,
            Number = plan.Number,
            Plan = plan.ToString(),
            Faults = [.. plan.Faults.Select(f => f.Fault.Name)],
            Releases = [.. plan.Cluster.Releases.Distinct()],
            Members = plan.Cluster.Members,
            Security = plan.Cluster.Security.ToString().ToLowerInvariant(),
            IntervalSeconds = plan.Interval.TotalSeconds,
            TimeoutSeconds = plan.Timeout.TotalSeconds,
            Alerting = plan.Alerting,
            Began = DateTimeOffset.UtcNow,
            Revision = origin.Revision,
            AtHand = origin.Releases,
            Arguments = origin.Arguments,
        };
        (EpisodeResult, string)? judged = null;
        try
        {
            await using var stage = await Stage.SetAsync(plan);
            judged = await PlayedAsync(stage, result);
        }
        catch (Exception e)
        {
            return judged ?? Broken(result, e, [], ""); // A cleanup failure does not discard a completed result.
        }

        return judged.Value;
    }

    private async Task<(EpisodeResult Result, string Evidence)> PlayedAsync(Stage stage, EpisodeResult result)
    {
        try
        {
            return await JudgedAsync(stage, result);
        }
        catch (Exception e)
        {
            return Broken(result, e, [.. Exporters(stage.Scene).SelectMany(x => x.Problems)], stage.Scene.Exporter.Log);
        }
    }

    private static (EpisodeResult Result, string Evidence) Broken(
        EpisodeResult result, Exception cause, IReadOnlyList<string> problems, string log)
    {
        var (why, misjudged) = Breakdown.Of(cause, problems);
        var seconds = (DateTimeOffset.UtcNow - result.Began).TotalSeconds;
        return (result with { Void = why, Misjudged = misjudged, Seconds = seconds }, $"{cause}\n\n== exporter log\n{log}");
    }

    private async Task<(EpisodeResult Result, string Evidence)> JudgedAsync(Stage stage, EpisodeResult result)
    {
        await using var alerting = plan.Alerting
            ? await Alerting.StartAsync(stage.Scene.Exporter.Process.Port, plan)
            : null;
        await PlayAsync(stage);
        var problems = new List<string>(
            await Accounts.CheckAsync(stage.Scene.Exporter, stage.Clock, plan.Interval, stage.Lag.Total));
        var incidents = ReportedIncident.Read(await stage.Scene.Exporter.AskAsync("/api/v1/incidents"), stage.Clock);
        foreach (var exporter in Exporters(stage.Scene))
        {
            await exporter.EndWatchAsync();
            problems.AddRange(exporter.Problems);
        }

        await stage.Client.DisposeAsync();
        return new Judgement(plan, stage, alerting)
            .Of(result with { Seconds = stage.Clock.Now.TotalSeconds, NotApplied = stage.NotApplied }, problems, incidents);
    }

    private static IEnumerable<WatchedExporter> Exporters(Scene scene) =>
        scene.Second is { } second ? [scene.Exporter, second] : [scene.Exporter];

    private async Task PlayAsync(Stage stage)
    {
        await stage.CalmAsync("at the start");
        await stage.WarmAsync();
        var repairs = new List<Repair>();
        foreach (var fault in plan.Faults)
        {
            var repair = await stage.BeginAsync(fault);
            if (plan.Together)
            {
                repairs.Add(repair);
                await Task.Delay(TimeSpan.FromSeconds(1));
                continue;
            }

            await Task.Delay(plan.HoldOf(fault));
            await RepairAsync(stage, repair, fault.Fault.Name);
            await stage.CalmAsync($"after {fault.Fault.Name}");
        }

        if (plan.Together)
        {
            await Task.Delay(plan.HoldOfAll);
            foreach (var repair in Enumerable.Reverse(repairs))
            {
                await RepairAsync(stage, repair, "one of the concurrent faults");
            }

            await stage.CalmAsync("after all faults");
        }

        await Task.Delay(plan.Bound + TimeSpan.FromSeconds(3)); // Give the exporter time to report the recovery.
    }

    private static async Task RepairAsync(Stage stage, Repair repair, string what)
    {
        stage.Ledger.Note($"{what} is repaired");
        await Condition.EventuallyAsync(
            async () =>
            {
                try
                {
                    await repair();
                    return true;
                }
                catch (Exception e) when (e is InvalidOperationException or EtcdRefusalException or HttpRequestException)
                {
                    stage.Ledger.Note($"repair failed: {e.Message}");
                    return false; // For example, an alarm cannot be disarmed without a leader.
                }
            },
            Patience,
            $"{what} is repaired");
    }
}
