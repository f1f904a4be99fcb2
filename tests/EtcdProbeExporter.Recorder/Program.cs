using EtcdProbeExporter.Recorder;

if (args.Except(Scenarios.All.Select(scenario => scenario.Name)).ToList() is [_, ..] unknown)
{
    await Console.Error.WriteLineAsync(
        $"unknown scenario {string.Join(", ", unknown)}; choose from: {string.Join(' ', Scenarios.All.Select(scenario => scenario.Name))}");
    return 2;
}

// A scenario mostly waits, but CPU contention would add faults of its own.
var options = new ParallelOptions { MaxDegreeOfParallelism = 3 * Environment.ProcessorCount };
var selected = Scenarios.All.Where(scenario => args.Length == 0 || args.Contains(scenario.Name));
await Parallel.ForEachAsync(selected.OrderByDescending(scenario => scenario.Duration), options, async (scenario, _) =>
{
    (await ScenarioRun.RecordAsync(scenario)).Save(scenario.Name);
    Console.WriteLine($"recorded {scenario.Name}");
});
return 0;
