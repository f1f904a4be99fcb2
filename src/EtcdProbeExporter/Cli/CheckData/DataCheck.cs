using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Configuration.Settings;
using EtcdProbeExporter.Configuration.Srv;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Parsing;
using Microsoft.Extensions.Logging.Abstractions;

namespace EtcdProbeExporter.Cli.CheckData;

/// <summary>Reads the disk, queries the members, and prints what <see cref="DataEvaluator"/> decides.</summary>
internal sealed class DataCheck(CommandContext context, DiskAccess disk, string path)
{
    private static readonly TimeSpan ReplayGracePeriod = TimeSpan.FromSeconds(2);

    public string? WalDirectory { get; init; }

    public EndpointAddress? PeerUrl { get; init; }

    public bool WantsSummary { get; init; }

    public string? KeyPrefix { get; init; }

    public CheckOutput Format { get; init; }

    public async Task<int> CheckDirectoryAsync(CancellationToken cancellationToken)
    {
        if (await LoadClusterAsync(cancellationToken) is not { } cluster)
        {
            return context.ReportErrors();
        }

        var credentials = ClusterCredentials.Load(cluster, NullLogger.Instance);
        if (credentials.LoadError is { } error)
        {
            return context.Fail(error, ExitCode.Usage);
        }

        var location = await disk.RunAsync(() => DataLocation.Find(path, WalDirectory));
        if (!location.Exists && PeerUrl is null)
        {
            return context.Fail($"{QuotedText.QuoteIfNeeded(path)}: no such directory; for a new member, set --peer-url", ExitCode.Usage);
        }

        // The disk is read first. If the member is running, the cluster has then committed everything that was read.
        var data = await disk.RunAsync(() => location.Read(cancellationToken));
        if (data.IsEmpty && await disk.RunAsync(() => DataLocation.FindNested(path)) is { } nested)
        {
            return context.Fail(
                $"{QuotedText.QuoteIfNeeded(path)} has no data, but {QuotedText.QuoteIfNeeded(nested)} has; "
                    + "use that directory, or move it away if it is not this member's",
                ExitCode.Usage);
        }

        DataSummary? summary = null;
        if (WantsSummary)
        {
            (summary, var damage) = await SummarizeAsync(location.Database, data, cluster.Probe.KeyPrefix, cancellationToken);
            data = data with { Damage = data.Damage ?? damage };
        }

        using var survey = new ClusterSurvey(cluster, credentials, data, context.Environment.Time);
        var evidence = await GatherEvidenceAsync(survey, data, cancellationToken);
        var verdict = DataEvaluator.Evaluate(data, evidence, PeerUrl);
        var report = new DataReport(verdict, data) { Members = evidence.Members, Failures = evidence.Failures };
        if (verdict.Reason == VerdictReason.Login)
        {
            // The JSON lets a script tell this error from the others, for which another certificate can help.
            return Format == CheckOutput.Json
                ? context.WriteResult(report.FormatJson(), ExitCode.Usage)
                : context.Fail(verdict.Explanation, ExitCode.Usage);
        }

        if (evidence.IsRejected)
        {
            var details = string.Concat(evidence.Failures.Select(failure => $"\n  {failure.Address}: {failure.Error}"));
            return context.Fail($"members are running, but they reject the TLS settings or the credentials{details}", ExitCode.Usage);
        }

        WriteVerdict(report);
        if (!verdict.IsRefusal && !WantsSummary)
        {
            return Finish(report, showsSummary: false);
        }

        var members = survey.AddFiguresAsync(evidence.Members, cancellationToken);
        if (!WantsSummary)
        {
            summary = await SummarizeRefusedAsync(location.Database, data, cluster.Probe.KeyPrefix, cancellationToken);
        }

        return Finish(report with { Summary = summary, Members = await members }, showsSummary: true);
    }

    public async Task<int> CheckFileAsync(CancellationToken cancellationToken)
    {
        // A file needs only the prefix, so etcdctl's variables must not fail it.
        var hasConfigurationFile = context.Flags.ContainsKey(ConfigurationFile.Location.Flag!);
        var cluster = hasConfigurationFile ? SelectCluster(context.Loader.Load()) : ClusterConfiguration.Default;
        if (cluster is null || context.Errors.HasErrors)
        {
            return context.ReportErrors();
        }

        var data = await disk.RunAsync(() =>
        {
            using var file = UnlockedFile.OpenRead(path);
            return DatabaseReader.Read(file, cancellationToken);
        });
        var prefix = KeyPrefix ?? cluster.Probe.KeyPrefix;
        DataSummary? summary = null;
        DataVerdict verdict;
        try
        {
            summary = await DataSummary.ScanAsync(path, prefix, disk, cancellationToken);
            verdict = DataEvaluator.EvaluateFile(data.Damage, summary);
        }
        catch (InvalidDataException e)
        {
            verdict = DataEvaluator.EvaluateFile(e.Message, summary: null);
        }

        var report = new DataReport(verdict, data) { IsFile = true, Summary = summary };
        WriteVerdict(report);
        return Finish(report, showsSummary: summary is not null);
    }

    /// <summary>
    /// A member that has just started serves an older member list on its peer port until it has replayed its WAL. That is common after a
    /// power cut, so a conflict with a list is confirmed first. It stands if a member no longer responds. Lists that disagree are confirmed
    /// too, because they also do that for a moment when a member first serves.
    /// </summary>
    private async Task<ClusterEvidence> GatherEvidenceAsync(ClusterSurvey survey, MemberData data, CancellationToken cancellationToken)
    {
        var first = await survey.RunAsync(PeerUrl, cancellationToken);
        var reason = DataEvaluator.Evaluate(data, first, PeerUrl).Reason;
        var mayBeReplaying = !first.HasQuorum && reason is (VerdictReason.MemberId or VerdictReason.Served);
        if (!mayBeReplaying && !first.ListsDisagree)
        {
            return first;
        }

        await Task.Delay(ReplayGracePeriod, context.Environment.Time, cancellationToken);
        var second = await survey.RunAsync(PeerUrl, cancellationToken);
        if (!first.Members.All(second.HasResponseFrom))
        {
            return first;
        }

        return first.ListsDisagree && second.ListsDisagree ? second with { MayLackClientUrls = true } : second;
    }

    private async Task<ClusterConfiguration?> LoadClusterAsync(CancellationToken cancellationToken)
    {
        var loaded = LoadConfiguration();
        if (SelectCluster(loaded) is not { } cluster)
        {
            return null;
        }

        // DNS may be down with the cluster, and the data has its own member list.
        var discovered = await new SrvDiscovery(context.Environment.ResolveSrv).AddEndpointsAsync(loaded, cancellationToken);
        context.Warn(discovered.IsValid ? discovered.Warnings : loaded.Warnings.Concat(discovered.Errors.Select(error => $"{error}")));
        cluster = discovered.Configuration?.Clusters[0] ?? cluster;
        var probe = cluster.Probe with
        {
            KeyPrefix = KeyPrefix ?? cluster.Probe.KeyPrefix,
            ConnectTimeout = loaded.Configuration!.Check.DialTimeout,
        };
        return cluster with { Probe = probe };
    }

    /// <summary>etcdctl prompts for a missing password, so a shell can have only a user name. The peer ports need no login.</summary>
    private ConfigurationResult LoadConfiguration()
    {
        var variable = AuthSettings.Username.Variable;
        var loaded = context.Loader.Load();
        if (!loaded.Errors.Any(error => error.Key == variable))
        {
            return loaded;
        }

        context.Warn($"{variable} is ignored, because it is not name:password");
        var anonymous = context.Environment with { GetVariable = name => name == variable ? null : context.Environment.GetVariable(name) };
        return (context with { Environment = anonymous }).Loader.Load();
    }

    private ClusterConfiguration? SelectCluster(ConfigurationResult loaded)
    {
        if (context.Validate(loaded) is not { } configuration)
        {
            return null;
        }

        if (configuration.Clusters is [var only])
        {
            return only;
        }

        context.Errors.Add(
            new SettingOrigin("--cluster.name"), $"the configuration has {configuration.Clusters.Count} clusters; select the member's");
        return null;
    }

    /// <summary>Returns the summary, or else the damage that the scan found. A running member can make both unavailable.</summary>
    private async Task<(DataSummary? Summary, string? Damage)> SummarizeAsync(
        string database, MemberData data, string prefix, CancellationToken cancellationToken)
    {
        if (data.IsEmpty || data.Revision == 1)
        {
            return (new DataSummary(0, 0), null);
        }

        if (data.Revision is null)
        {
            return (null, null);
        }

        try
        {
            return (await DataSummary.ScanAsync(database, prefix, disk, cancellationToken), null);
        }
        catch (InvalidDataException e)
        {
            return (null, $"{QuotedText.QuoteIfNeeded(database)}: {e.Message}");
        }
        catch (DatabaseChangedException e)
        {
            context.Warn($"the keys were not counted: {e.Message}");
            return (null, null);
        }
    }

    /// <summary>The verdict has been printed, so a scan that fails no longer changes it.</summary>
    private async Task<DataSummary?> SummarizeRefusedAsync(
        string database, MemberData data, string prefix, CancellationToken cancellationToken)
    {
        DataSummary? summary = null;
        string? error;
        try
        {
            (summary, error) = await SummarizeAsync(database, data, prefix, cancellationToken);
        }
        catch (Exception e) when (e is IOException or TimeoutException)
        {
            error = e.Message;
        }

        context.Warn(error is null ? [] : [$"the keys were not counted: {error}"]);
        return summary;
    }

    /// <summary>The text starts before the summary is ready, because a scan of a large database takes seconds.</summary>
    private void WriteVerdict(DataReport report)
    {
        if (Format != CheckOutput.Json)
        {
            context.Environment.Output.Write(report.FormatVerdict());
        }
    }

    private int Finish(DataReport report, bool showsSummary)
    {
        var exitCode = report.Verdict.IsRefusal ? ExitCode.Failure : ExitCode.Success;
        if (Format == CheckOutput.Json)
        {
            return context.WriteResult(report.FormatJson(), exitCode);
        }

        return context.WriteResult(showsSummary ? report.FormatSummary(context.Environment.OutputWidth) : "", exitCode);
    }
}
