using System.Collections.Concurrent;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Monitoring;

/// <summary>
/// Takes <see cref="ProcessSample"/>s: repeatedly while a member's client port is unresponsive, and once after each reconnection, which
/// shows whether the process was restarted and which of its ports normally respond. It contacts only the member's metrics URL and, with a
/// TLS handshake, the https peer URL from the member list.
/// </summary>
internal sealed class ProcessSampler(ClusterContext cluster)
{
    /// <summary>The fraction of its timeout after which a failed request counts as timed out. Timers can fire slightly early.</summary>
    private const double TimedOutRatio = 0.9;

    private static readonly TimeSpan SampleInterval = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<string, Entry> _entries = new(StringComparer.Ordinal);

    [Flags]
    private enum Listeners
    {
        None = 0,
        Metrics = 1,
        Peer = 2,
    }

    /// <summary>Returns the endpoints that are due for a sample, and discards the evidence that no longer applies.</summary>
    public IReadOnlyList<EndpointHealth> GetDueEndpoints(ClusterState state)
    {
        foreach (var (label, _) in _entries)
        {
            if (state.FindEndpoint(label) is not { State: not EndpointState.Unreachable })
            {
                _entries.TryRemove(label, out _);
            }
        }

        var (now, due) = (cluster.Time.Now(), new List<EndpointHealth>());
        foreach (var endpoint in state.Endpoints)
        {
            var isUnresponsive = endpoint is { State: EndpointState.Unresponsive, Probes.Kind: EndpointKind.Member or null };
            if (!isUnresponsive && endpoint is not { Traits.IsUsable: true, Probes.Kind: EndpointKind.Member })
            {
                continue;
            }

            var (last, reconnects) = (_entries.GetValueOrDefault(endpoint.Label), endpoint.Probes.ReconnectCount);
            if (last is null || last.IsUnresponsive != isUnresponsive
                || (isUnresponsive ? now - last.RequestedAt >= SampleInterval : last.ReconnectCount != reconnects))
            {
                _entries[endpoint.Label] = new Entry(now, isUnresponsive, reconnects)
                {
                    Responded = last?.ReconnectCount == reconnects ? last.Responded : Listeners.None,
                    Sample = last?.IsUnresponsive == isUnresponsive && last.Sample is { } sample
                        ? sample with { HasStoppedResponding = sample.HasStoppedResponding && last.ReconnectCount == reconnects } : null,
                    PeerCertificate = isUnresponsive ? last?.PeerCertificate : null,
                };
                due.Add(endpoint);
            }
        }

        return due;
    }

    public async Task SampleAsync(EndpointSnapshot endpoint, ClusterView view, CancellationToken cancellationToken)
    {
        if (!_entries.TryGetValue(endpoint.Address.Label, out var entry))
        {
            return;
        }

        var (metricsTask, peerTask) =
            (FetchMetricsAsync(endpoint, entry, cancellationToken), ShakeHandsAsync(endpoint, view, cancellationToken));
        await Task.WhenAll(metricsTask, peerTask);
        var ((metrics, hasMetricsTimedOut), (certificate, hasPeerTimedOut)) = (await metricsTask, await peerTask);
        var responded = Combine(metrics is not null && HasMetricsListener(endpoint.Address), certificate is not null);
        var sample = new ProcessSample
        {
            IsRunning = entry.IsUnresponsive && responded != Listeners.None,
            HasStoppedResponding = entry.IsUnresponsive && responded == Listeners.None
                && (entry.Responded & Combine(hasMetricsTimedOut, hasPeerTimedOut)) != Listeners.None,
            HasLeader = entry.IsUnresponsive ? metrics?.HasLeader : null,
            StartTimeSeconds = metrics?.StartTimeSeconds,
        };

        // The update has no effect if the entry was replaced or removed during the requests.
        var updated = entry with
        {
            Responded = entry.Responded | responded,
            Sample = sample,
            PeerCertificate = entry.IsUnresponsive && certificate is { IsPeerAutoTls: false } ? certificate : null,
        };
        _entries.TryUpdate(endpoint.Address.Label, updated, entry);
    }

    /// <summary>Returns the snapshot with each endpoint's sample attached.</summary>
    public ClusterSnapshot AttachSamples(ClusterSnapshot snapshot) => snapshot with { Endpoints = [.. snapshot.Endpoints.Select(Attach)] };

    /// <summary>
    /// Returns the https peer URL of the endpoint's member, or null if it has none. A loopback URL of a remote member is ignored, because
    /// it would reach a different process.
    /// </summary>
    internal static Uri? FindPeerUrl(EndpointSnapshot endpoint, ClusterView view) =>
        view.FindMember(endpoint)?.Id is { } id && view.MemberList?.FirstOrDefault(m => m.Id == id) is { } member
            ? PeerCertificateProbe.FindHttpsUrl(
                member.PeerUrls.Where(url => endpoint.Address.IsLoopback || !EndpointAddress.IsLoopbackUrl(url)))
            : null;

    private static Listeners Combine(bool metrics, bool peer) =>
        (metrics ? Listeners.Metrics : Listeners.None) | (peer ? Listeners.Peer : Listeners.None);

    private EndpointSnapshot Attach(EndpointSnapshot endpoint)
    {
        if (_entries.GetValueOrDefault(endpoint.Address.Label) is not { Sample: { } sample } entry)
        {
            return endpoint;
        }

        // After a reconnection, the port may belong to a new process that is still starting.
        var isOutdated = sample.HasStoppedResponding && entry.ReconnectCount != endpoint.ReconnectCount;
        return endpoint with
        {
            Process = isOutdated ? null : sample,
            PeerPortCertificate = entry.PeerCertificate ?? endpoint.PeerPortCertificate,
        };
    }

    private bool HasMetricsListener(EndpointAddress address) =>
        (address.MetricsUrl is not null || cluster.Configuration.MetricsUrl is not null)
        && (address.Socket is not null || MetricsUrlTemplate.Resolve(cluster.Configuration, address).Port != address.Uri.Port);

    private async Task<(MemberMetricsSample? Metrics, bool HasTimedOut)> FetchMetricsAsync(
        EndpointSnapshot endpoint, Entry entry, CancellationToken cancellationToken)
    {
        // Metrics on the client port provide only the start time, which matters only after a reconnection.
        if (!HasMetricsListener(endpoint.Address) && (entry.IsUnresponsive || entry.ReconnectCount == 0))
        {
            return (null, false);
        }

        var sentAt = cluster.Time.Now();
        var (metrics, _) = await MetricLineReader.FetchSampleAsync(cluster, endpoint.Address, cancellationToken);
        return (metrics, metrics is null && HasElapsed(sentAt, MetricLineReader.FetchTimeout));
    }

    private async Task<(CertificateValidity? Certificate, bool HasTimedOut)> ShakeHandsAsync(
        EndpointSnapshot endpoint, ClusterView view, CancellationToken cancellationToken)
    {
        if (FindPeerUrl(endpoint, view) is not { } url)
        {
            return (null, false);
        }

        var sentAt = cluster.Time.Now();
        var certificate = await PeerCertificateProbe.FetchCertificateAsync(url, cluster, cancellationToken);
        return (certificate, certificate is null && HasElapsed(sentAt, PeerCertificateProbe.GetHandshakeTimeout(cluster)));
    }

    private bool HasElapsed(Instant sentAt, TimeSpan timeout) => cluster.Time.Now() - sentAt >= timeout * TimedOutRatio;

    /// <summary>The latest request for one endpoint, with the endpoint's state at that time.</summary>
    private sealed record Entry(Instant RequestedAt, bool IsUnresponsive, int ReconnectCount)
    {
        /// <summary>The listeners that have responded since the latest reconnection.</summary>
        public Listeners Responded { get; init; }

        public ProcessSample? Sample { get; init; }

        /// <summary>The peer certificate of an unresponsive member, which <see cref="PeerCertificateProbe"/> may not know.</summary>
        public CertificateValidity? PeerCertificate { get; init; }
    }
}
