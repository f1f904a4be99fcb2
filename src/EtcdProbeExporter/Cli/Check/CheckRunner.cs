using System.Collections.Concurrent;
using System.Security.Cryptography;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Configuration.Settings;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Monitoring;
using EtcdProbeExporter.Parsing;
using EtcdProbeExporter.Probing.JsonGateway;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Json;
using EtcdProbeExporter.Reports.Text;
using EtcdProbeExporter.Upgrade;
using Microsoft.Extensions.Logging.Abstractions;

namespace EtcdProbeExporter.Cli.Check;

/// <summary>
/// Implements the <c>check</c> subcommand, which runs one probe round against every cluster and prints the result as a table or as JSON.
/// </summary>
internal static class CheckRunner
{
    private static readonly TimeSpan ExporterTimeout = TimeSpan.FromSeconds(3);

    /// <returns>
    /// The exit code: 0 if healthy, 1 if a finding reaches the --fail-on level or a requested check fails, or 2 if the credential files or
    /// the upgrade target are invalid.
    /// </returns>
    public static async Task<int> RunAsync(LoadedConfiguration loaded, CliEnvironment environment, CancellationToken cancellationToken)
    {
        var configuration = loaded.Configuration;
        var clusters = new List<ClusterContext>();
        var limits = new FleetLimits();
        foreach (var cluster in configuration.Clusters)
        {
            var credentials = ClusterCredentials.Load(cluster, NullLogger.Instance);
            if (credentials.LoadError is { } error)
            {
                await environment.Error.WriteLineAsync($"error: cluster {cluster.Name}: {error}", CancellationToken.None);
                return ExitCode.Usage;
            }

            // The watch and lease probes need to run continuously, so a single round omits them.
            var probe = cluster.Probe with { Watch = false, Lease = false, ConnectTimeout = configuration.Check.DialTimeout };
            clusters.Add(CreateContext(cluster with { Probe = probe }, credentials, environment) with { Limits = limits });
        }

        var exitCode = await CheckAndPrintAsync(loaded, clusters, environment, cancellationToken);
        await Task.WhenAll(clusters.Select(cluster => cluster.UnawaitedCalls.WaitAsync(cancellationToken)));
        return exitCode;
    }

    private static async Task<int> CheckAndPrintAsync(
        LoadedConfiguration loaded, List<ClusterContext> clusters, CliEnvironment environment, CancellationToken cancellationToken)
    {
        var configuration = loaded.Configuration;
        var startedAt = environment.Time.GetTimestamp();
        var pendingEndpoints = new ConcurrentDictionary<string, bool>(
            configuration.Clusters.SelectMany(c => c.Endpoints).DistinctBy(e => e.Label).Select(e => KeyValuePair.Create(e.Label, true)));
        var probing = Task.WhenAll(clusters.Select(c =>
            CheckClusterAsync(
                c, configuration.Check.Hash, endpoint => pendingEndpoints.TryRemove(endpoint.Label, out _), cancellationToken)));
        await ProgressIndicator.ShowAsync(
            probing, () => FormatProgress(pendingEndpoints.Keys, environment.Time.GetElapsedTime(startedAt)), environment);
        var checks = await probing;
        foreach (var hashError in checks.Select(check => check.HashError).OfType<string>())
        {
            await environment.Error.WriteLineAsync($"error: {hashError}", CancellationToken.None);
        }

        ClusterReport[] reports = [.. checks.Zip(configuration.Clusters, (check, cluster) => CreateReport(check.State, cluster))];

        if (configuration.Check.UpgradeTo is { } release)
        {
            var upgradeErrors = reports.Select(report => (report.Name, Reason: UpgradeCheck.ValidateTarget(report.State, release)))
                .Where(item => item.Reason is not null).ToList();
            foreach (var (name, reason) in upgradeErrors)
            {
                await environment.Error.WriteLineAsync(
                    $"error: {CheckSettings.UpgradeTo.Flag} {release}: cluster {name}: {reason}", CancellationToken.None);
            }

            if (upgradeErrors.Count > 0)
            {
                return ExitCode.Usage;
            }

            reports =
            [
                .. reports.Zip(configuration.Clusters, (report, cluster) =>
                    report with { Upgrade = UpgradeCheck.CreatePlan(report.Diagnosis, release, HasAuth(cluster)) }),
            ];
        }

        var remoteStatus = await FetchExporterStatusAsync(loaded, environment, cancellationToken);
        if (configuration.Check.Output == CheckOutput.Json)
        {
            var exporter = remoteStatus is null ? null : configuration.Check.Exporter;
            await environment.Output.WriteAsync($"{new StatusDocument(reports, FindIncident, exporter)}\n", CancellationToken.None);
        }
        else
        {
            var tables = reports.Zip(configuration.Clusters, (report, cluster) =>
                StatusTextFormatter.Format(
                    report, environment.OutputSupportsColor, environment.OutputWidth, FindIncident(report), cluster));
            await environment.Output.WriteAsync(string.Join('\n', tables), CancellationToken.None);
        }

        var toleranceErrors = reports.Select(report => GetToleranceError(report, configuration.Check.MinFailureTolerance))
            .OfType<string>().ToList();
        foreach (var toleranceError in toleranceErrors)
        {
            await environment.Error.WriteLineAsync($"error: {toleranceError}", CancellationToken.None);
        }

        var hasErrors = toleranceErrors.Count > 0 || checks.Any(check => check.HashError is not null);
        return hasErrors ? ExitCode.Failure : GetExitCode(reports, configuration.Check.FailOn);

        OpenIncidentDocument? FindIncident(ClusterReport report) => remoteStatus?.FindCluster(report.State)?.Incident;
    }

    private static ClusterReport CreateReport(ClusterState state, ClusterConfiguration cluster) =>
        new(Diagnosis.Diagnose(state, DiagnosisMemory.None with { Thresholds = new Thresholds(cluster.Rules.Thresholds) }));

    private static string FormatProgress(ICollection<string> endpoints, TimeSpan elapsed)
    {
        var target = endpoints.Count switch { 0 => "the cluster", <= 2 => string.Join(" and ", endpoints), var n => $"{n} endpoints" };
        return $"waiting for {target}, {elapsed.TotalSeconds:0.0}s";
    }

    // A client certificate's common name may identify an etcd user, so with only a certificate it is unknown whether auth is enabled.
    private static bool? HasAuth(ClusterConfiguration cluster) => cluster switch
    {
        { Auth: not null } => true,
        { Tls.CertFile: not null } => null,
        _ => false,
    };

    /// <summary>
    /// Returns a failure code if any finding reaches the given level or, for an upgrade check, if any cluster is not ready.
    /// </summary>
    public static int GetExitCode(IReadOnlyList<ClusterReport> reports, FailOn failOn)
    {
        if (reports.Any(report => report.Upgrade is not null))
        {
            return reports.Any(report => report.Upgrade is { IsReady: false }) ? ExitCode.Failure : ExitCode.Success;
        }

        var threshold = failOn == FailOn.Critical ? Severity.Critical : Severity.Warning;
        var findings = reports.SelectMany(report => report.Diagnosis.Findings);
        return findings.Any(f => f.Level <= threshold) ? ExitCode.Failure : ExitCode.Success;
    }

    /// <summary>Returns an error unless the cluster is known to have the required failure tolerance, or none is required.</summary>
    public static string? GetToleranceError(ClusterReport report, int? required)
    {
        var tolerance = report.State.View.FailureTolerance;
        if (required is null)
        {
            return null;
        }

        var problem = tolerance switch
        {
            >= 0 when required == 0 => null,
            _ when tolerance >= required => FindRejectedLogins(report.State) ?? FindJsonGatewayProblem(report.State),
            null => "the failure tolerance is unknown. It requires a leader, the member list and an endpoint for each voting member",
            < 0 => "quorum is lost",
            _ => $"the failure tolerance is {tolerance}",
        };
        return problem is null ? null : $"{CheckSettings.MinFailureTolerance.Flag} {required}: cluster {report.Name}: {problem}";
    }

    /// <summary>Such a member still votes, so the failure tolerance would let a rollout break the logins of every member.</summary>
    private static string? FindRejectedLogins(ClusterState state)
    {
        var rejecting = state.View.Voters?.Where(voter => voter.Endpoint?.State == EndpointState.Unauthorized) ?? [];
        List<string> names = [.. rejecting.Select(voter => voter.DisplayName)];
        return names.Count == 0
            ? null
            : $"{DisplayFormat.JoinNames(names)} rejected the credentials, and restarting further members could lock out all clients";
    }

    /// <summary>
    /// A rollout that breaks the JSON gateway must stop at its first member. After the last, no check could tell that there was one.
    /// A member that began to serve during the check has no result, and counts too.
    /// </summary>
    private static string? FindJsonGatewayProblem(ClusterState state)
    {
        if (state.JsonGateways is not { } gateways)
        {
            return null;
        }

        var untested = state.Endpoints.Where(endpoint => gateways.IsAnyWorking && JsonGatewayState.FindResult(endpoint) is null
            && endpoint is { Traits.IsUsable: true, Probes: { Kind: EndpointKind.Member, IsLearner: false } });
        List<string> names =
        [
            .. gateways.Problems.Select(gateway => gateway.Endpoint).Concat(untested)
                .Select(endpoint => DisplayFormat.GetShortName(endpoint.Probes, state.View)),
        ];
        return names.Count == 0
            ? null
            : $"the JSON gateway did not work on {DisplayFormat.JoinNames(names)}, and restarting further members could leave its clients "
                + $"with none. If this rollout removes or repairs the gateway, pass {ProbeSettings.JsonGateway.Flag}=false";
    }

    /// <summary>
    /// Fetches the status of a running exporter, which knows when an incident started. A failure prints a warning and does not affect the
    /// exit code.
    /// </summary>
    private static async Task<RemoteStatus?> FetchExporterStatusAsync(
        LoadedConfiguration loaded, CliEnvironment environment, CancellationToken cancellationToken)
    {
        var check = loaded.Configuration.Check;
        if (check.Exporter is not { } exporter)
        {
            return null;
        }

        var etcdTls = loaded.Configuration.Clusters is [var only] ? only.Tls : null;
        var errors = new ConfigurationErrors(); // Expected to stay empty, because the files were just validated.
        var client = ExporterClient.LoadClientConfiguration(check.HttpConfigFile, etcdTls, environment.ReadFile, errors) with
        {
            FallbackUser = loaded.CommandLineUser,
        };
        var (remoteStatus, error) = await ExporterClient.GetJsonAsync(
            exporter, client, "api/v1/status", StatusJsonContext.Default.RemoteStatus, ExporterTimeout, cancellationToken);
        if (error is not null)
        {
            await environment.Error.WriteLineAsync($"warning: {error}", CancellationToken.None);
        }

        return remoteStatus;
    }

    private static ClusterContext CreateContext(ClusterConfiguration cluster, ClusterCredentials credentials, CliEnvironment host) => new()
    {
        Configuration = cluster,
        Credentials = credentials,
        ExporterId = BitConverter.ToUInt32(RandomNumberGenerator.GetBytes(sizeof(uint))),
        Time = host.Time,
        Pauses = host.Pauses,
        LoggerFactory = NullLoggerFactory.Instance, // The findings report the same events.
        Errors = new InternalErrorReporter(host.Time, NullLogger.Instance),
    };

    /// <returns>The cluster state, and an error if a requested hash comparison was incomplete.</returns>
    private static async Task<(ClusterState State, string? HashError)> CheckClusterAsync(
        ClusterContext cluster, bool compareHashes, Action<EndpointAddress> onEndpointCompleted, CancellationToken cancellationToken)
    {
        using var monitor = new ClusterMonitor(cluster, FeatureProbes.All);
        var check = new ClusterCheck(monitor);
        var state = await check.RunAsync(onEndpointCompleted, cancellationToken);
        if (!compareHashes)
        {
            return (state, null);
        }

        (state, var hashCount) = await check.CompareHashesAsync(cancellationToken);
        var memberCount = state.View.Voters?.Count(voter => voter.IsResponding) ?? 0; // Learners do not serve HashKV.
        if (memberCount > 0 && hashCount >= memberCount)
        {
            return (state, null);
        }

        var error = $"{CheckSettings.Hash.Flag}: cluster {cluster.Name}: only {hashCount} of {memberCount} members returned a data hash. "
            + "When authentication is enabled, HashKV requires the root role";
        return (state, error);
    }
}
