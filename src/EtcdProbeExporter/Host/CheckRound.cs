using System.Collections.Concurrent;
using System.Security.Cryptography;
using EtcdProbeExporter.Commands;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Views;
using Microsoft.Extensions.Logging.Abstractions;

namespace EtcdProbeExporter.Host;

/// <summary>
/// Implements the <c>check</c> subcommand, which runs one probe round against every cluster and prints the result as a table or as JSON.
/// </summary>
internal static class CheckRound
{
    private static readonly TimeSpan ExporterPatience = TimeSpan.FromSeconds(3);

    /// <returns>
    /// The exit code: 0 if healthy, 1 if a finding reaches the --fail-on level or a requested check fails, or 2 if the credential files or
    /// the upgrade target are invalid.
    /// </returns>
    public static async Task<int> RunAsync(LoadedConfiguration loaded, CliEnvironment environment, CancellationToken cancellationToken)
    {
        var configuration = loaded.Configuration;
        var clusters = new List<ClusterContext>();
        foreach (var cluster in configuration.Clusters)
        {
            var (credentials, objection) = ClusterCredentials.Open(cluster, NullLogger.Instance);
            if (credentials is null)
            {
                await environment.Error.WriteLineAsync($"error: cluster {cluster.Name}: {objection}");
                return ExitCode.Usage;
            }

            // The watch and lease probes need to run continuously, so a single round omits them.
            var probe = cluster.Probe with { Watch = false, Lease = false, ConnectTimeout = configuration.Check.DialTimeout };
            clusters.Add(ContextOf(cluster with { Probe = probe }, credentials, environment.Time));
        }

        var started = environment.Time.GetTimestamp();
        var waitingFor = new ConcurrentDictionary<string, bool>(
            configuration.Clusters.SelectMany(c => c.Endpoints).DistinctBy(e => e.Label).Select(e => KeyValuePair.Create(e.Label, true)));
        var probing = Task.WhenAll(clusters.Select(c =>
            CheckAsync(c, configuration.Check.Hash, endpoint => waitingFor.TryRemove(endpoint.Label, out _), cancellationToken)));
        await WaitingLine.ShowAsync(probing, () => Waiting(waitingFor.Keys, environment.Time.GetElapsedTime(started)), environment);
        var checks = await probing;
        foreach (var uncompared in checks.Select(check => check.Uncompared).OfType<string>())
        {
            await environment.Error.WriteLineAsync($"error: {uncompared}");
        }

        Round[] rounds = [.. checks.Select(check => check.Round)];

        if (configuration.Check.UpgradeTo is { } release)
        {
            var refusals = rounds.Select(round => (round.Name, Why: UpgradeCheck.Refusal(round, release)))
                .Where(refused => refused.Why is not null).ToList();
            foreach (var (name, why) in refusals)
            {
                await environment.Error.WriteLineAsync($"error: {CheckSettings.UpgradeTo.Flag} {release}: cluster {name}: {why}");
            }

            if (refusals.Count > 0)
            {
                return ExitCode.Usage;
            }

            rounds = [.. rounds.Zip(configuration.Clusters, (r, c) => r with { Upgrade = UpgradeCheck.Of(r, release, HasAuth(c)) })];
        }

        var watched = await WatchedAsync(loaded, environment, cancellationToken);
        await environment.Output.WriteAsync(configuration.Check.Output == CheckOutput.Json
            ? $"{new StatusDocument(rounds, IncidentOf, watched is null ? null : configuration.Check.Exporter)}\n"
            : string.Join('\n', rounds.Zip(configuration.Clusters, (round, cluster) =>
                StatusText.Of(round, environment.OutputHasColour, environment.OutputWidth, IncidentOf(round), cluster))));
        return checks.Any(check => check.Uncompared is not null) ? ExitCode.Failure : ExitCodeOf(rounds, configuration.Check.FailOn);

        OpenIncidentDocument? IncidentOf(Round round) => watched?.Of(round)?.Incident;
    }

    private static string Waiting(ICollection<string> endpoints, TimeSpan elapsed)
    {
        var whom = endpoints.Count switch { 0 => "the cluster", <= 2 => string.Join(" and ", endpoints), var n => $"{n} endpoints" };
        return $"waiting for {whom}, {elapsed.TotalSeconds:0.0}s";
    }

    // A client certificate's common name may identify an etcd user, so with only a certificate it is unknown whether auth is enabled.
    private static bool? HasAuth(ClusterConfiguration cluster) =>
        cluster.Auth is not null ? true : cluster.Tls.CertFile is not null ? null : false;

    /// <summary>
    /// Returns a failure code if any finding reaches the given level or, for an upgrade check, if any cluster is not ready.
    /// </summary>
    public static int ExitCodeOf(IReadOnlyList<Round> rounds, FailOn failOn)
    {
        if (rounds.Any(round => round.Upgrade is not null))
        {
            return rounds.Any(round => round.Upgrade is { IsReady: false }) ? ExitCode.Failure : ExitCode.Success;
        }

        var worst = failOn == FailOn.Critical ? Severity.Critical : Severity.Warning;
        return rounds.SelectMany(round => round.Findings).Any(f => f.Level <= worst) ? ExitCode.Failure : ExitCode.Success;
    }

    /// <summary>
    /// Fetches the status of a running exporter, which knows when an incident started. A failure prints a warning and does not affect the
    /// exit code.
    /// </summary>
    private static async Task<ToldStatus?> WatchedAsync(
        LoadedConfiguration loaded, CliEnvironment environment, CancellationToken cancellationToken)
    {
        var check = loaded.Configuration.Check;
        if (check.Exporter is not { } exporter)
        {
            return null;
        }

        var etcd = loaded.Configuration.Clusters is [var only] ? only.Tls : null;
        var errors = new ConfigurationErrors(); // Expected to stay empty, because the files were just validated.
        var client = ExporterCall.ClientOf(check.HttpConfigFile, etcd, environment.ReadFile, errors) with { SpareUser = loaded.TypedUser };
        var (watched, objection) = await ExporterCall.ReadAsync(
            exporter, client, "api/v1/status", StatusJsonContext.Default.ToldStatus, ExporterPatience, cancellationToken);
        if (objection is not null)
        {
            await environment.Error.WriteLineAsync($"warning: {objection}");
        }

        return watched;
    }

    private static ClusterContext ContextOf(ClusterConfiguration cluster, ClusterCredentials credentials, TimeProvider time) => new()
    {
        Configuration = cluster,
        Credentials = credentials,
        Exporter = BitConverter.ToUInt32(RandomNumberGenerator.GetBytes(sizeof(uint))),
        Time = time,
        LoggerFactory = NullLoggerFactory.Instance, // The findings report the same events.
        Errors = new InternalErrors(time, NullLogger.Instance),
    };

    /// <returns>The cluster state, and an error if a requested hash comparison was incomplete.</returns>
    private static async Task<(Round Round, string? Uncompared)> CheckAsync(
        ClusterContext cluster, bool hash, Action<EndpointAddress> ended, CancellationToken cancellationToken)
    {
        using var monitor = new ClusterMonitor(cluster, static round => Diagnosis.Of(round));
        var round = await monitor.CheckAsync(ended, cancellationToken);
        if (!hash)
        {
            return (round, null);
        }

        (round, var compared) = await monitor.CheckHashesAsync(cancellationToken);
        var members = round.View.Voters?.Count(voter => voter.Answers) ?? 0; // Learners do not serve HashKV.
        return (round, compared >= members && members > 0 ? null
            : $"{CheckSettings.Hash.Flag}: cluster {cluster.Name}: only {compared} of {members} members returned a data hash. "
                + "When authentication is enabled, HashKV requires the root role");
    }
}
