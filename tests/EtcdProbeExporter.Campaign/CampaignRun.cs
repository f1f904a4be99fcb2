using System.ComponentModel;
using EtcdProbeExporter.Campaign.Episodes;
using EtcdProbeExporter.Campaign.Faults;
using EtcdProbeExporter.Campaign.Reports;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Tests;

namespace EtcdProbeExporter.Campaign;

/// <summary>Runs fault-injection trials for the requested time and prints a summary.</summary>
internal static class CampaignRun
{
    /// <summary>Returns true if at least one trial was conclusive and none was misclassified.</summary>
    public static async Task<bool> RunAsync(CampaignOptions options)
    {
        var alerting = options.Alerts && Tools.Find("prometheus") is not null && Tools.Find("prometheus-alertmanager") is not null;
        var faults = AtHand(Catalogue.All, options);
        if (faults.Count == 0)
        {
            Console.WriteLine("none of the selected faults can be injected on this machine");
            return false;
        }

        List<string> releases = [.. EtcdRelease.All.Select(r => r.Name)];
        Console.WriteLine($"etcd {string.Join(", ", releases)}; seed {options.Seed}{(alerting ? "" : "; alerting disabled")}");
        var draw = new Draw(faults, releases, alerting);
        var origin = new Origin(await RevisionAsync(), releases, options.DrawArguments);
        var progress = new Progress(options);
        if (options.Episode is { } only)
        {
            progress.Add(await RunOneAsync(draw.Episode(options.Seed, only), origin), isReplay: true);
            return progress.Tell();
        }

        await Schedule.RunAsync(options, number =>
        {
            var plan = draw.Episode(options.Seed, number);
            return (plan.Heavy ? options.Units : plan.Cost, async () => progress.Add(await RunOneAsync(plan, origin)));
        });
        return progress.Tell();
    }

    /// <summary>Returns the requested faults that can be injected on this machine.</summary>
    public static IReadOnlyList<Fault> AtHand(IReadOnlyList<Fault> all, CampaignOptions options)
    {
        all.Select(f => (f, Catalogue.Obstacle(f))).Where(f => f.Item2 is not null).ToList()
            .ForEach(f => Console.WriteLine($"skipping fault '{f.f}': {f.Item2}"));
        return
        [
            .. all.Where(f => Catalogue.Obstacle(f) is null && !(options.Quick && (f.Heavy || f.Long))
                && (options.Faults.Count == 0 || options.Faults.Contains(f.Name))),
        ];
    }

    private static Task<(EpisodeResult Result, string Evidence)> RunOneAsync(EpisodePlan plan, Origin origin)
    {
        Console.WriteLine($"{DateTime.UtcNow:HH:mm:ss}  {plan.Number,4} started: {plan}");
        return new Episode(plan, origin).RunAsync();
    }

    /// <summary>Returns the latest commit that changed the exporter, followed by "+" if there are uncommitted changes.</summary>
    public static async Task<string> RevisionAsync()
    {
        try
        {
            var revision = await RunningProcess.RunAsync("git", ["-C", Repository.Root, "log", "-1", "--format=%h", "--", "src"]);
            var changes = await RunningProcess.RunAsync("git", ["-C", Repository.Root, "status", "--porcelain", "--", "src"]);
            return revision.Trim() + (changes.Length > 0 ? "+" : "");
        }
        catch (Exception e) when (e is InvalidOperationException or Win32Exception)
        {
            return "unknown"; // This is not a Git checkout, or Git is not installed.
        }
    }
}
