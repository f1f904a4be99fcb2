using System.Globalization;
using EtcdProbeExporter.Campaign.Truth;

namespace EtcdProbeExporter.Campaign.Exporters;

/// <summary>
/// Extracts the checked values from a scrape. It runs five times per second, and the strict parser used by the tests would take more CPU
/// than the clusters do.
/// </summary>
internal static class LookReader
{
    public const string BackupOld = "backup_old";
    public const string DiskHangs = "disk_hangs";
    public const string PeerCertificateEnds = "peer_certificate_ends";

    /// <summary>The duration after which a disk probe write counts as hung.</summary>
    public static readonly TimeSpan DiskHangsAfter = TimeSpan.FromSeconds(5);

    private const string Prefix = "etcd_probe_";

    // A Unix time in 2008. A backup in a trial is either new or backdated to before this.
    private const double LongAgo = 1_200_000_000;

    /// <summary>Parses a /metrics response.</summary>
    /// <param name="text">The response body.</param>
    /// <param name="clock">The trial's clock.</param>
    /// <param name="sent">The time at which the request was sent.</param>
    /// <param name="received">The time at which the response was received.</param>
    public static Look Read(string text, EpisodeClock clock, TimeSpan sent, TimeSpan received)
    {
        var soon = (clock.Began + received).AddDays(1).ToUnixTimeSeconds();
        var states = new Dictionary<string, string>();
        var kinds = new Dictionary<string, string>();
        var verdicts = new List<string>();
        var violations = new Dictionary<string, double>();
        var errors = new Dictionary<string, double>();
        var troubles = new HashSet<string>();
        var plain = new Dictionary<string, double>();
        string? leader = null, leaderEndpoint = null;
        foreach (var line in text.AsSpan().EnumerateLines())
        {
            if (!line.StartsWith(Prefix, StringComparison.Ordinal))
            {
                continue;
            }

            var end = line.IndexOfAny('{', ' ');
            switch (line[Prefix.Length..end])
            {
                case "endpoint_state" when Value(line) == 1:
                    var (endpoint, state) = (Label(line, "etcd_endpoint"), Label(line, "state"));
                    states[endpoint] = states.TryGetValue(endpoint, out var other) ? $"{other}+{state}" : state;
                    break;
                case "endpoint_info" when Value(line) == 1:
                    kinds[Label(line, "etcd_endpoint")] = Label(line, "kind");
                    break;
                case "cluster_split_brain" when Value(line) == 1:
                    verdicts.Add(Label(line, "state"));
                    break;
                case "consistency_violations_total" when Value(line) > 0:
                    violations[Label(line, "kind")] = Value(line);
                    break;
                case "exporter_internal_errors_total" when Value(line) > 0:
                    errors[Label(line, "where")] = Value(line);
                    break;
                case "endpoint_lease_info" when Value(line) == 1:
                    troubles.Add($"{Label(line, "trouble")} {Label(line, "etcd_endpoint")}");
                    break;
                case "endpoint_large_values_lost" when Value(line) == 1:
                    troubles.Add($"large_values_lost {Label(line, "etcd_endpoint")}");
                    break;
                case "endpoint_watch_delay_beside_reads_seconds" when Value(line) >= 0.5:
                    troubles.Add($"watch_starved {Label(line, "etcd_endpoint")}");
                    break;
                case "disk_in_flight_seconds" when Value(line) >= DiskHangsAfter.TotalSeconds:
                    troubles.Add(DiskHangs);
                    break;
                case "tls_peer_certificate_not_after_timestamp_seconds" when Label(line, "side") == "peer" && Value(line) < soon:
                    troubles.Add($"{PeerCertificateEnds} {Label(line, "etcd_endpoint")}");
                    break;
                case "backup_newest_timestamp_seconds" when Value(line) < LongAgo:
                    troubles.Add(BackupOld);
                    break;
                case "cluster_leader_info" when Value(line) == 1:
                    (leader, leaderEndpoint) = (Label(line, "leader_id"), Label(line, "leader_endpoint"));
                    break;
                case "cluster_has_leader" or "cluster_failure_tolerance" or "cluster_writable" or "cluster_leaders_claimed":
                    plain[line[Prefix.Length..end].ToString()] = Value(line);
                    break;
                case "cluster_members" when Label(line, "role") == "voter":
                    plain["voters"] = Value(line);
                    break;
                default:
                    break;
            }
        }

        double? Plain(string name) => plain.TryGetValue(name, out var value) ? value : null;
        return new Look(sent, received)
        {
            States = states,
            Kinds = kinds,
            Verdicts = verdicts,
            Violations = violations,
            InternalErrors = errors,
            Troubles = troubles,
            LeaderId = leader,
            LeaderEndpoint = leaderEndpoint,
            HasLeader = Plain("cluster_has_leader"),
            Tolerance = Plain("cluster_failure_tolerance"),
            Writable = Plain("cluster_writable"),
            LeadersClaimed = Plain("cluster_leaders_claimed"),
            Voters = Plain("voters"),
        };
    }

    private static double Value(ReadOnlySpan<char> line) =>
        double.TryParse(line[(line.LastIndexOf(' ') + 1)..], CultureInfo.InvariantCulture, out var value) ? value : double.NaN;

    // None of the label values read here contain escape sequences.
    private static string Label(ReadOnlySpan<char> line, string name)
    {
        var from = line.IndexOf($"{name}=\"", StringComparison.Ordinal);
        if (from < 0)
        {
            return "";
        }

        var value = line[(from + name.Length + 2)..];
        return value[..value.IndexOf('"')].ToString();
    }
}
