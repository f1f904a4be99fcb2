using EtcdProbeExporter.Campaign;
using EtcdProbeExporter.Campaign.Blind;
using EtcdProbeExporter.Campaign.Faults;
using EtcdProbeExporter.Campaign.Reports;

var (options, error) = CampaignOptions.Parse(args);
if (options is null)
{
    await Console.Error.WriteLineAsync($"error: {error}\n{CampaignOptions.Usage}");
    return 2;
}

// EtcdRelease reads this variable once, on first use.
var named = Environment.GetEnvironmentVariable("ETCD_RELEASES") ?? "";
options = options with { Releases = named };
Environment.SetEnvironmentVariable(
    "ETCD_RELEASES", string.Join(':', new[] { named }.Where(n => !string.IsNullOrEmpty(n)).Concat(options.Etcd)));
if (options.Faults.FirstOrDefault(f => BlindFaults.All.All(a => a.Name != f)) is { } unknown)
{
    await Console.Error.WriteLineAsync($"error: --faults: unknown fault '{unknown}'; use --list to see the available faults");
    return 2;
}

if (options.List)
{
    foreach (var fault in options.Blind ? BlindFaults.All : Catalogue.All)
    {
        Console.WriteLine($"{fault.Name,-40} {Catalogue.Obstacle(fault)}");
    }
}

var right = !(options.Minutes > 0 || options.Episode is not null)
    || await (options.Blind ? BlindRun.RunAsync(options) : CampaignRun.RunAsync(options));
if (options.Write)
{
    var figures = AccuracyReport.Format(Results.ReadTrials(Results.Folder), Results.ReadRemediationTrials(Results.Folder));
    if (!AccuracyReport.TryUpdate(File.ReadAllText(AccuracyReport.File), figures, out var page, out var problem))
    {
        await Console.Error.WriteLineAsync($"error: --write: {problem}");
        return 2;
    }

    File.WriteAllText(AccuracyReport.File, page);
    Console.WriteLine($"updated the figures in {AccuracyReport.File}");
}

return right ? 0 : 1;
