using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Verdicts;
using static EtcdProbeExporter.Metrics.GaugeValue;

namespace EtcdProbeExporter.Metrics;

/// <summary>The metrics of one endpoint. Names and labels are the public contract.</summary>
internal static class EndpointMetrics
{
    /// <summary>
    /// Edges in seconds: those that users were promised and no others, because every edge is a series for each operation of each endpoint.
    /// Native histograms are finer.
    /// </summary>
    public static readonly double[] DurationBounds = [0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5];

    /// <summary>Those from which on a rule may call a write slow.</summary>
    public static readonly double[] ExcessBounds = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 2.5];

    // Connections are opened rarely: how many orders of magnitude it took is all that can be read from them.
    private static readonly double[] ConnectBounds = [0.001, 0.01, 0.1, 0.5, 1, 5];

    /// <summary>Fed by what happens in its probes.</summary>
    public static readonly MetricTable<ProbeEvent> Probes = new MetricTable<ProbeEvent>(Label.Cluster, Label.Endpoint)
        .Counter(
            "etcd_probe_attempts_total",
            "Probes of this endpoint, successful or not, counted when they end: a running one is not included yet; for watch: events due, "
                + "one per acknowledged cluster put. Probes that a pause of the exporter itself made meaningless count as skipped.",
            [Label.Operation],
            ProbeCounts.Attempts)
        .Counter(
            "etcd_probe_failures_total",
            "Probes of this endpoint that did not succeed within the probe timeout, and watch events that were not delivered within it, by "
                + "reason.",
            [Label.Operation, Label.Reason],
            ProbeCounts.Failures)
        .Counter(
            "etcd_probe_skipped_total",
            "Probe slots that were due on this endpoint and not started: in_flight, the previous probe still ran; alarm or quota_guard, a "
                + "write was held back; paused, the exporter had too much to do or stood still when it was due, or while its probe was "
                + "running, which then does not count as an attempt.",
            [Label.Operation, Label.Reason],
            ProbeCounts.Skipped)
        .Histogram(
            "etcd_probe_duration_seconds",
            "Time from handing the request to the connection to the complete answer, of successful probes of this endpoint only, without "
                + "those that the exporter's own CPU limit held up.",
            DurationBounds,
            [Label.Operation],
            ProbeCounts.Durations)
        .Histogram(
            "etcd_probe_put_excess_seconds",
            "By how much successful puts through this endpoint took longer than the fastest of the last sixty linearizable reads through "
                + "it, which go the same way and wait for no disk: what is left is not distance.",
            ExcessBounds,
            [],
            ProbeCounts.Excesses)
        .Histogram(
            "etcd_probe_watch_delivery_seconds",
            "Time from a cluster put being sent to its event being received through a watch on this endpoint, of events that came within "
                + "the timeout.",
            DurationBounds,
            [],
            ProbeCounts.Deliveries)
        .Histogram(
            "etcd_probe_connect_duration_seconds",
            "Time of each completed phase of opening a connection to this endpoint: dns, connect, tls. Phases that did not happen or "
                + "failed are not counted.",
            ConnectBounds,
            ["phase"],
            ProbeCounts.Connects);

    /// <summary>What a round found.</summary>
    public static readonly MetricTable<RoundEndpoint> Round = new MetricTable<RoundEndpoint>(Label.Cluster, Label.Endpoint)
        .Info(
            "etcd_probe_endpoint_configured",
            "1 for every endpoint that is probed, whether or not it ever answered. source says whether the configuration or the member "
                + "list named it.",
            ["source"],
            e => [e.Probes.Source.Label()])
        .Info(
            "etcd_probe_endpoint_info",
            "1, with what is behind the endpoint: member; gateway, leads to another member from one connection to the next; proxy, a gRPC "
                + "proxy; compatible, speaks etcd's API but has neither ids nor terms. Absent until the first answer.",
            ["kind"],
            e => e.Probes.Kind is { } kind ? [kind.Label()] : null)
        .Info(
            "etcd_probe_endpoint_member_info",
            "1 for the member that answers on this endpoint, or answered last, or has this address in the member list, with its id (hex) "
                + "and its name: kept while it is silent, so that alerts can name it. Absent while it is unknown, and where no single "
                + "member is behind the endpoint.",
            ["member_id", "member_name"],
            e => e.Probes.Kind != EndpointKind.Gateway && e.Round.View.MemberAt(e.Probes) is var (id, name)
                ? [EtcdId.Format(id), name]
                : null)
        .States(
            "etcd_probe_endpoint_state",
            "1 for the state of this endpoint by its newest probes, 0 for all others.",
            "state",
            EnumLabels.All<EndpointState>().Select(state => state.Label()),
            e => e.Endpoint.State.Label())
        .Gauge(
            "etcd_probe_endpoint_state_since_timestamp_seconds",
            "Unix time at which this exporter saw the endpoint enter its current state.",
            e => Seconds(e.Endpoint.Since))
        .Info(
            "etcd_probe_endpoint_stall_info",
            "1 for the place where a member hangs that is write_stalled, apply_stalled or defragmenting, as far as evidence shows: log, "
                + "apply, defragmentation, database, disk (log and database), backend (defragmentation, snapshot or disk: its own metrics "
                + "cannot be had), unclear. Absent while it does not hang.",
            ["where"],
            e => e.Endpoint.Stall is { } stall ? [stall.Label()] : null)
        .Info(
            "etcd_probe_endpoint_cause_info",
            "1 for what is wrong with the endpoint, more exactly than its state has it, with what to do first as the page and check say "
                + "it. Absent while nothing is.",
            ["cause", "first_step"],
            e => e.Round.FaultAt(e.Endpoint) is { Cause: { } cause } fault ? [cause.Name, fault.DoNow] : null)
        .Gauge(
            "etcd_probe_endpoint_large_values_lost",
            "1 while values of 4 KiB do not get through to the endpoint or back and small ones do, else 0. Absent before the first one.",
            e => Bit(e.Probes.AreLargeValuesLost))
        .Gauge(
            "etcd_probe_endpoint_watch_delay_beside_reads_seconds",
            "How long a watch waited, at most, while ten readers read keys of probe.read_beside_watch on its connection. Measured once "
                + "a minute; absent without that setting.",
            e => e.Probes.WatchDelayBesideReads?.TotalSeconds)
        .Info(
            "etcd_probe_endpoint_lease_info",
            "1 for what is wrong with leases through an endpoint that takes writes: not_renewed, ended_early (for ten minutes from then) "
                + "or never_ends. Absent while nothing is.",
            ["trouble"],
            e => LeaseTroubles.Of(e.Probes) is { } trouble ? [trouble.Label()] : null)
        .Gauge(
            "etcd_probe_success",
            "Whether the newest ended probe of this endpoint succeeded: 1 or 0.",
            [Label.Operation],
            e => e.Probes.AllOperations.Select(o => new Sample(Bit(o.Last?.Succeeded), o.Operation.Label())))
        .Gauge(
            "etcd_probe_last_success_timestamp_seconds",
            "Unix time at which the newest successful probe of this endpoint ended. Absent before the first success.",
            [Label.Operation],
            e => e.Probes.AllOperations.Select(o => new Sample(Seconds(o.LastSuccessAt), o.Operation.Label())))
        .Gauge(
            "etcd_probe_tls_peer_certificate_not_after_timestamp_seconds",
            "Unix time at which the newest certificate expires that was presented by this endpoint (side client), or by its member on the "
                + "peer port (side peer), which is checked by a handshake once an hour.",
            ["side"],
            e =>
            [
                new(Seconds(e.Probes.PeerCertificate?.NotAfter), "client"),
                new(Seconds(e.Probes.PeerPortCertificate?.NotAfter), "peer"),
            ])
        .Gauge(
            "etcd_probe_tls_peer_certificate_not_before_timestamp_seconds",
            "Unix time from which the certificate is valid whose end etcd_probe_tls_peer_certificate_not_after_timestamp_seconds shows.",
            ["side"],
            e =>
            [
                new(Seconds(e.Probes.PeerCertificate?.NotBefore), "client"),
                new(Seconds(e.Probes.PeerPortCertificate?.NotBefore), "peer"),
            ])
        .Gauge(
            "etcd_probe_tls_peer_chain_not_after_timestamp_seconds",
            "Unix time at which the first certificate expires of the chain by which that certificate was verified, the CA included.",
            ["side"],
            e =>
            [
                new(Seconds(e.Probes.PeerCertificate?.ChainNotAfter), "client"),
                new(Seconds(e.Probes.PeerPortCertificate?.ChainNotAfter), "peer"),
            ]);

    /// <summary>Read at a scrape: of the round before it, a probe that ended since would look as if it hung.</summary>
    public static readonly MetricTable<RoundEndpoint> Running = new MetricTable<RoundEndpoint>(Label.Cluster, Label.Endpoint)
        .Gauge(
            "etcd_probe_in_flight_seconds",
            "Age of the oldest probe of this endpoint that is running at the time of the scrape, from its own start; 0 when none runs.",
            [Label.Operation],
            e => e.Probes.AllOperations.Select(o => new Sample(o.InFlightNow.TotalSeconds, o.Operation.Label())));
}

/// <summary>An endpoint as a round found it.</summary>
internal readonly record struct RoundEndpoint(Round Round, EndpointVerdict Endpoint)
{
    public EndpointSnapshot Probes => Endpoint.Probes;
}
