using EtcdProbeExporter.Campaign.Episodes;
using EtcdProbeExporter.Campaign.Reports;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Campaign.Blind;

/// <summary>Runs the automated remediation test and prints its results.</summary>
internal static class BlindRun
{
    /// <summary>Returns true if at least one trial was conclusive and all conclusive trials recovered without a harmful step.</summary>
    public static async Task<bool> RunAsync(CampaignOptions options)
    {
        var faults = CampaignRun.AtHand(BlindFaults.All, options);
        if (faults.Count == 0)
        {
            Console.WriteLine("none of the selected faults can be injected on this machine");
            return false;
        }

        List<string> releases = [.. EtcdRelease.All.Select(r => r.Name)];
        var draw = new BlindDraw(faults, releases);
        Console.WriteLine($"etcd {string.Join(", ", releases)}; seed {options.Seed}; {faults.Count} faults, {draw.Pairs.Count} pairs");
        var origin = new Origin(await CampaignRun.RevisionAsync(), releases, options.DrawArguments);
        var file = Results.NewFile(options.Seed, "remediation");
        var results = new List<BlindResult>();
        if (options.Episode is { } only)
        {
            await OneAsync(only);
        }
        else
        {
            await Schedule.RunAsync(options, number =>
            {
                var plan = draw.Episode(options.Seed, number).Episode;
                return (plan.Heavy ? options.Units : plan.Cost, () => OneAsync(number));
            });
        }

        var counted = results.Where(r => r.Void is null).ToList();
        Console.WriteLine($"{counted.Count} trials: {counted.Count(r => r.NotHealed is null)} recovered, "
            + $"{counted.Count(r => r.Harms.Count > 0)} with a harmful step; {results.Count - counted.Count} inconclusive");
        return counted.Count > 0 && counted.TrueForAll(r => r.IsGood);

        async Task OneAsync(int number)
        {
            var plan = draw.Episode(options.Seed, number);
            Console.WriteLine($"{DateTime.UtcNow:HH:mm:ss}  {number,4} started: {plan}");
            var (result, evidence) = await new BlindEpisode(plan, origin).RunAsync();
            lock (results)
            {
                results.Add(result);
                Results.Append(file, result with { IsReplay = options.Episode is not null });
                Tell(result, evidence);
            }
        }

        void Tell(BlindResult result, string evidence)
        {
            var verdict = result.Void is { } nothing ? "inconclusive: " + nothing
                : result.NotHealed is { } why ? "NOT RECOVERED: " + why
                : "recovered";
            var harm = result.Harms.Count > 0 ? "; HARM: " + string.Join("; ", result.Harms) : "";
            var steps = string.Join("; ", result.Steps);
            Console.WriteLine(FormattableString.Invariant(
                $"{DateTime.UtcNow:HH:mm:ss}  {result.Number,4} {verdict}{harm}, {result.Seconds:0} s [{steps}]"));

            // Evidence is kept for recovered trials too, because their steps may still be worth reviewing.
            var kept = Results.KeepEvidence($"remediation-{result.Seed}-{result.Number}", evidence);
            if (result.Void is not null || !result.IsGood || options.Episode is not null)
            {
                Console.WriteLine($"            evidence: {kept}");
                Console.WriteLine($"            replay:   {options.Replay(result.Seed, result.Number)}");
            }
        }
    }
}
