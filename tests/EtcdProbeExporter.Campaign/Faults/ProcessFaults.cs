using EtcdProbeExporter.Campaign.Truth;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Campaign.Faults;

/// <summary>Faults that freeze, kill or restart a member's process.</summary>
internal static class ProcessFaults
{
    private static readonly Alerts OfOneMember = new([], [], ["EtcdEndpointDown"]);

    public static IReadOnlyList<Fault> All { get; } =
    [
        new("freeze", 5, FreezeAsync) { Alerts = OfOneMember },
        new("freeze for 300 ms", 3, BlipAsync) { Momentary = true },
        new("kill", 5, KillAsync) { Alerts = OfOneMember },
        new("restart", 3, RestartAsync) { Momentary = true },
        new("flapping", 3, ComeAndGoAsync) { Momentary = true, GoesOn = true },
    ];

    private static async Task<Repair> FreezeAsync(Scene scene)
    {
        var member = scene.Take();
        // After it resumes, the member may report no leader until it learns the new leader or term.
        var injury = scene.On(member, States.Silent) with
        {
            Strict = true,
            Passing = States.NoLeader,
            Part = Part.TakesNone,
            Answers = false,
        };
        return await scene.HoldAsync(member, injury, member.FreezeAsync, member.ThawAsync);
    }

    private static async Task<Repair> BlipAsync(Scene scene)
    {
        var member = scene.Take();
        await member.FreezeAsync();
        await Task.Delay(300);
        await member.ThawAsync();
        scene.LetGo(member);
        return () => Task.CompletedTask;
    }

    private static async Task<Repair> KillAsync(Scene scene)
    {
        var member = scene.Take();
        var injury = scene.On(member, States.Dead) with
        {
            Strict = true,
            Passing = States.NoLeader,
            Part = Part.TakesNone,
            Answers = false,
        };
        return await scene.HoldAsync(member, injury, member.KillAsync, () => StartAsync(member));
    }

    // Sends SIGTERM or SIGKILL and restarts the member immediately. The independent client measures the resulting downtime.
    private static async Task<Repair> RestartAsync(Scene scene)
    {
        var member = scene.Take();
        var injury = scene.On(member, [.. States.Dead, .. States.NoLeader]) with { Demanded = false, Part = Part.Either };
        var repair = await scene.HoldAsync(
            member, injury, scene.Random.Next(2) == 0 ? member.StopAsync : member.KillAsync, () => StartAsync(member));
        await repair();
        return () => Task.CompletedTask;
    }

    // Simulates a crash loop or a starved virtual machine. Each down and up period is long enough to be detected.
    private static async Task<Repair> ComeAndGoAsync(Scene scene)
    {
        var isKilled = scene.Random.Next(2) == 0;
        for (var i = 0; i < 3; i++)
        {
            var repair = await (isKilled ? KillAsync(scene) : FreezeAsync(scene));
            await Task.Delay(TimeSpan.FromSeconds(8));
            await repair();
            await Task.Delay(TimeSpan.FromSeconds(8));
        }

        return () => Task.CompletedTask;
    }

    /// <summary>Starts the member unless it is already running.</summary>
    public static Task StartAsync(EtcdMember member)
    {
        if (!member.Runs)
        {
            member.Start();
        }

        return Task.CompletedTask;
    }
}
