using EtcdProbeExporter.FaultInjection;
using EtcdProbeExporter.FaultInjection.Remediation;
using EtcdProbeExporter.FaultInjection.Faults;
using EtcdProbeExporter.FaultInjection.Reports;

var (options, error) = FaultInjectionOptions.Parse(args);
if (options is null)
{
    await Console.Error.WriteLineAsync($"error: {error}\n{FaultInjectionOptions.Usage}");
    return 2;
}

// EtcdRelease reads this variable once, on first use.
var etcdReleases = Environment.GetEnvironmentVariable("ETCD_RELEASES") ?? "";
options = options with { EtcdReleasesVariable = etcdReleases };
Environment.SetEnvironmentVariable(
    "ETCD_RELEASES", string.Join(':', new[] { etcdReleases }.Where(n => !string.IsNullOrEmpty(n)).Concat(options.EtcdDirectories)));
if (options.Faults.FirstOrDefault(f => RemediationFaults.All.All(a => a.Name != f)) is { } unknown)
{
    await Console.Error.WriteLineAsync($"error: --faults: unknown fault '{unknown}'; use --list to see the available faults");
    return 2;
}

if (options.ListsFaults)
{
    foreach (var fault in options.IsRemediation ? RemediationFaults.All : FaultCatalog.All)
    {
        Console.WriteLine($"{fault.Name,-40} {FaultCatalog.GetSkipReason(fault)}");
    }
}

// A run with faults that need the whole machine locks out other runs.
var needsMachine = !options.SkipsHeavyFaults && !options.IsQuick
    && FaultCatalog.All.Any(f => f.IsHeavy && (options.Faults.Count == 0 || options.Faults.Contains(f.Name)));
using var machineLock = options.Minutes > 0 ? HostLock.TryAcquire("machine", isExclusive: needsMachine) : null;
if (options.Minutes > 0 && machineLock is null)
{
    await Console.Error.WriteLineAsync("error: another fault-injection run is active; to run two at once, start both with --no-heavy");
    return 2;
}

var passed = !options.RunsTrials
    || await (options.IsRemediation ? RemediationRunner.RunAsync(options) : FaultInjectionRunner.RunAsync(options));
if (options.WritesReport)
{
    var store = new ResultStore(options.ResultsDirectory);
    var figures = AccuracyReport.Format(store.ReadTrials(), store.ReadRemediationTrials(), store.CountInconclusiveTrials());
    if (!AccuracyReport.TryUpdate(File.ReadAllText(AccuracyReport.FilePath), figures, out var page, out var problem))
    {
        await Console.Error.WriteLineAsync($"error: --write: {problem}");
        return 2;
    }

    File.WriteAllText(AccuracyReport.FilePath, page);
    Console.WriteLine($"{figures}\nupdated the figures in {AccuracyReport.FilePath}");
}

return passed ? 0 : 1;
