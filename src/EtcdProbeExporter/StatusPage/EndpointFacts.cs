using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Outages;
using EtcdProbeExporter.Health.Stalls;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.JsonGateway;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.StatusPage;

/// <summary>Selects the labeled values that are shown below an endpoint's probe results.</summary>
internal static class EndpointFacts
{
    /// <summary>
    /// Returns the values that <c>etcdctl endpoint status</c> shows. Only the ID is known if the member does not respond.
    /// </summary>
    public static IEnumerable<LabeledValue> GetMemberStatus(EndpointHealth endpoint)
    {
        var probes = endpoint.Probes;
        if (!probes.Kind.RepresentsMember() || (probes.Status?.MemberId ?? probes.LastMemberId) is not { } id)
        {
            yield break;
        }

        yield return new("ID", EtcdId.Format(id));
        if (probes.Status is not { } status)
        {
            yield break;
        }

        yield return new("Version", DisplayFormat.FormatVersion(status));
        yield return new("DB size", DisplayFormat.FormatDatabaseSize(status));
        yield return new("In use", DisplayFormat.FormatBytes(status.DbSizeInUse));
        yield return new("Term", status.Term.ToString());
        yield return new("Raft index", status.RaftIndex.ToString());
        yield return new("Applied", status.RaftAppliedIndex.ToString());
    }

    /// <summary>Returns the latest result of the JSON gateway probe, if there is one. The finding has the server's message.</summary>
    public static IEnumerable<LabeledValue> GetJsonGateway(EndpointHealth endpoint, ClusterState state)
    {
        if (JsonGatewayState.FindResult(endpoint) is not { } result)
        {
            yield break;
        }

        var isProblem = state.JsonGateways?.LastFailures.GetValueOrDefault(endpoint.Label) is { IsProblem: true };
        var value = result.Failure switch
        {
            null => DisplayFormat.FormatLatency(result.Duration),
            { Status: { } status } => $"HTTP {status}, while gRPC works",
            _ => "no response, while gRPC works",
        };
        yield return new("JSON gateway", value, isProblem ? Severity.Critical : null);
    }

    /// <summary>Returns the measurements that support the endpoint's state. A healthy endpoint usually has none.</summary>
    public static IEnumerable<LabeledValue> GetEvidence(EndpointHealth endpoint, ClusterState state)
    {
        var probes = endpoint.Probes;
        foreach (var value in GetStallEvidence(endpoint, state))
        {
            yield return value;
        }

        if (endpoint.Traits.HasNoResponse && probes.AcceptsConnections is { } accepts)
        {
            yield return new("TCP connection", accepts ? "accepted" : "not accepted");
        }

        if (endpoint.Traits.HasNoResponse && state.PeerTraffic?.IsAlive(endpoint) is { } hasTraffic)
        {
            yield return new("Traffic to peers", hasTraffic ? "yes" : "none");
        }

        if (endpoint.Outages.Spans.Length > 1)
        {
            yield return new($"Outages in {DisplayFormat.FormatDuration(OutageHistory.Window)}", endpoint.Outages.Spans.Length.ToString());
        }

        if (endpoint.Restarts.IsRepeated)
        {
            yield return new("Recent process exits", $"at least {endpoint.Restarts.Exits}");
        }

        if (probes.Status is { Errors.Count: > 0 } status)
        {
            yield return new("Status errors", string.Join("; ", status.Errors), Severity.Critical);
        }

        if (!endpoint.Traits.IsNormal && GetLastError(probes) is { Length: > 0 } error)
        {
            yield return new("Last error", error);
        }
    }

    private static IEnumerable<LabeledValue> GetStallEvidence(EndpointHealth endpoint, ClusterState state)
    {
        if (endpoint.Stall is not { } location)
        {
            yield break;
        }

        yield return new("Stall location", location switch
        {
            StallLocation.Wal => "WAL",
            StallLocation.Apply => "apply",
            StallLocation.Defragmentation => "defragmentation",
            StallLocation.Database => "backend commit",
            StallLocation.Disk => "disk",
            StallLocation.Backend => "backend or disk",
            _ => "not determined",
        });
        if (endpoint.Probes.Status is { } status)
        {
            if (location == StallLocation.Wal && state.View.Members.Max(m => (ulong?)m.Status.RaftIndex) is { } highest
                && highest > status.RaftIndex)
            {
                yield return new("Entries behind", (highest - status.RaftIndex).ToString());
            }

            if (location == StallLocation.Apply && status.RaftIndex > status.RaftAppliedIndex)
            {
                yield return new("Entries not applied", (status.RaftIndex - status.RaftAppliedIndex).ToString());
            }
        }

        if (endpoint.Probes.Storage is { Error: not null })
        {
            yield return new("Member metrics", "unavailable");
        }
        else if (endpoint.Probes.Storage is { Samples: [var previous, var current] })
        {
            yield return new("WAL writes", current.HasWalAdvancedSince(previous) ? "advancing" : "stopped");
        }
    }

    // A timeout is omitted, because the probe's own cell already shows it.
    private static string? GetLastError(EndpointSnapshot probes) => probes.NewConnectionError?.Detail
        ?? probes.Operations.Select(o => o.Last).OfType<ProbeResult>().Where(r => r.Failure is not (null or FailureReason.Timeout))
            .Select(r => r.Detail).FirstOrDefault();
}
