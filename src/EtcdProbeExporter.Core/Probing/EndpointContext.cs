using System.Runtime.CompilerServices;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Probing;

/// <summary>The state shared by all probes of one endpoint: its connection, and what is known about the server behind it.</summary>
internal sealed class EndpointContext : IDisposable
{
    private static readonly TimeSpan MaxSlowCallThreshold = TimeSpan.FromMilliseconds(200);

    private readonly EndpointEventPublisher _events;

    public EndpointContext(EndpointAddress address, int position, ProbeTimetable timetable, ClusterContext cluster, ProbeObserver observer)
    {
        Address = address;
        Position = position;
        Timetable = timetable;
        Cluster = cluster;
        Expiry = ResultExpiry.ForProbes(cluster);
        _events = new EndpointEventPublisher(address, cluster, observer);

        var kindDetector = new EndpointKindDetector(_events.LogKindChange);
        Member = new MemberTracker(address.Label, cluster.Identity, kindDetector);
        Unsupported = new UnsupportedOperations(address.Label, cluster, kindDetector);
        Connection = new RotatingConnection(address, cluster, OnConnectAttempt);
        MemberList = new MemberListProbe(Connection, Member, cluster.Probe.Timeout, cluster.Time);
        Requests = new EndpointRequests(cluster, Member, MemberList, Unsupported);
    }

    public EndpointAddress Address { get; }

    /// <summary>The endpoint's position in the <see cref="Timetable"/>.</summary>
    public int Position { get; }

    public ProbeTimetable Timetable { get; }

    public ClusterContext Cluster { get; }

    public ResultExpiry Expiry { get; }

    public RotatingConnection Connection { get; }

    public EndpointRequests Requests { get; }

    public MemberTracker Member { get; }

    public MemberListProbe MemberList { get; }

    public UnsupportedOperations Unsupported { get; }

    /// <summary>The kind of server behind the endpoint, or null until it has been detected.</summary>
    public EndpointKind? Kind => Member.KindDetector.Kind;

    /// <summary>Whether the endpoint is known to reach an etcd member, directly or through a gateway.</summary>
    public bool IsKnownMember => Kind is EndpointKind.Member or EndpointKind.Gateway;

    /// <summary>
    /// The latest status reported through this endpoint, or null if it is unknown. Behind a proxy, it can come from any member.
    /// </summary>
    public MemberStatus? Status => Member.Sample?.Status;

    public bool IsLearner => Kind.RepresentsMember() && Status is { IsLearner: true };

    /// <summary>The age at which an in-flight call is considered slow.</summary>
    public TimeSpan SlowCallThreshold => (Cluster.Probe.Timeout / 4).AtMost(MaxSlowCallThreshold);

    /// <summary>
    /// Returns whether an operation currently applies to this endpoint. A learner serves no writes, linearizable reads, watches or leases.
    /// </summary>
    public bool ShouldProbe(ProbeOperation operation)
    {
        var requiresVoter = operation is ProbeOperation.Put or ProbeOperation.Get or ProbeOperation.Watch or ProbeOperation.Lease;
        return !(requiresVoter && IsLearner) && Unsupported.ShouldProbe(operation);
    }

    /// <summary>Waits until a call completes or reaches <see cref="SlowCallThreshold"/>. The wait never throws.</summary>
    public ConfiguredTaskAwaitable WaitUntilCompletedOrSlowAsync(Task call) =>
        call.WaitAsync(SlowCallThreshold, Cluster.Time, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    public OperationState CreateOperationState(ProbeOperation operation) =>
        new(operation, _events.Publish, Expiry, Cluster.Time, Cluster.Pauses);

    /// <summary>Creates a probe that runs an operation at this endpoint's position in the timetable.</summary>
    public ScheduledProbe CreateScheduledProbe(
        ProbeOperation operation,
        Func<Tick, CancellationToken, Task<ProbeResult>> execute,
        Func<bool> shouldRun,
        Func<Tick, SkipReason?>? getSkipReason = null) => new(
            CreateOperationState(operation),
            Timetable.GetPace(Position, operation),
            CreateErrorBoundary(ExporterComponent.Probe, operation.Label()),
            Cluster.Time,
            Cluster.Pauses)
        {
            Execute = execute,
            ShouldRun = shouldRun,
            GetSkipReason = getSkipReason,
        };

    public ErrorBoundary CreateErrorBoundary(ExporterComponent component, string description) =>
        Cluster.CreateErrorBoundary(component, $"{description}, endpoint {Address.Label}");

    public void Dispose() => Connection.Dispose();

    private void OnConnectAttempt(ConnectAttempt attempt)
    {
        Unsupported.OnConnectAttempt(attempt);

        // This runs inside the HTTP handler, which would treat an exception as a connection failure.
        CreateErrorBoundary(ExporterComponent.Connection, "connection event")
            .Run(() => _events.Publish(new ProbeEvent.ConnectAttempted(attempt)));
    }
}
