using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Causes;

/// <summary>
/// The causes that apply to one endpoint. This file sets their priority. The other files of the class define them, by subject.
/// </summary>
/// <remarks>
/// C# does not specify the order in which the files of a partial class initialize their fields. A cause that copies another one with a
/// <c>with</c> expression must therefore follow it in the same file. Conditions run later and can use members from any file.
/// </remarks>
internal static partial class EndpointCauses
{
    /// <summary>The causes, highest priority first. Each state ends with a definition that has no condition.</summary>
    private static readonly Cause[] ByPriority;

    // Unlike a field initializer, the static constructor is guaranteed to run after the fields in all files have been initialized.
    static EndpointCauses()
    {
        ByPriority =
        [
            // Timeouts at a proxy come first, because the causes below assume that the endpoint is a single member.
            ProxyPartlyUnresponsive,
            ProxyWritesPartlyStalled,
            ProxyReadsPartlyStalled,

            // Unreachable. A name that is known to work and has no DNS record counts like a refused connection. A member that has peer
            // traffic or was removed must not be started, so those causes precede the ones that rely on the connection error.
            DnsServerUnresponsive,
            DnsNameNotFound,
            PartitionedFromClients,
            Removed,
            WrongScheme, // Precedes NoBackend, which also matches a connection that is closed without a response.
            NoBackend,
            DownAfterDiskStall,
            DownWithFullDisk,
            RefusingClients,
            RestartingRepeatedly,
            Down,
            NotAcceptingConnections,
            Unreachable,

            // Unresponsive. The process is blamed only if its peers receive no traffic from it either.
            CatchingUp,
            NotJoined,
            RunningNotServing,
            LateResponsesToLogin,
            UnresponsiveNetworkPath,
            ProcessHung,
            UnresponsiveUndiagnosed,

            // TLS error. Certificates matter only once the scheme and the port are right.
            TlsSchemeMismatch,
            TlsPeerNotEtcd,
            NoClientCertificate,
            ClientCertificateExpired,
            ClientCertificateRejected,
            CertificateExpired,
            CertificateNameMismatch,
            CertificateUntrusted,
            TlsHandshakeFailed,

            // Unauthorized.
            NoUser,
            UserRejected,

            // Alarms. A stale alarm has already been disarmed, so the usual steps would not help. Disarming a CORRUPT alarm is
            // recommended only if no hash differs.
            StaleNoSpaceAlarm,
            StaleCorruptAlarm,
            NoSpaceAlarmDisarmed,
            CorruptAlarmDisarmed,
            SpaceAvailable,
            NoSpaceElsewhere,
            QuotaTooSmall,
            OutOfSpaceAndFragmented,
            OutOfSpace,
            CorruptAlarmWithHashMismatch,
            CorruptAlarmWithMatchingHashes,
            CorruptAlarm,

            // Foreign.
            InOriginalCluster,
            ForeignCluster,

            // Write stall in the WAL or the backend. A member that still responds to heartbeats has no stalled disk.
            ApplyingSnapshot,
            RejoiningAfterDiskStall,
            EntriesNotAppended,
            DiskStalled,
            DiskStillStalled,
            BackendStalled,

            // Write stall in an unclear location. A member that is rejoining needs no action.
            Rejoining,
            LoginStalled,
            WritesStalled,

            // Apply stall.
            ApplyStalled,

            // Defragmenting.
            Defragmenting,

            // No leader. If the cluster has a leader, the member counts as partitioned only if no heartbeats reach it.
            LeaderChanged,
            PartitionedFromPeers,
            NotFollowingLeader,
            Leaderless,

            // Read stall.
            ReadsStalled,

            // Slow. These causes only describe the slowness. DegradationCauses finds the resource.
            RecoveringFromSlow,
            ProxyPartlySlow,
            SlowClientNetwork,
            Slow,

            // Watch stall.
            WatchStalled,

            // Unknown. A response that is not from etcd is conclusive even before the first probe round is complete.
            NotEtcd,
            SlowLogin,
            NotEvaluated,
            Unknown,

            // These causes have no state, so the search by state never matches them. The code that detects one refers to it by name. If
            // two share an alert, Cause.FromRecordedFault uses the first for a fault that was recorded without a cause.
            Flapping,
            LearnerCatchingUp,
            RestartedInTurn,
            HashMismatchWithoutAlarm,
            LeasesNotRenewed,
            LeasesWaitingForLeader,
            LeaseExpiredEarly,
            LeaseNotExpiring,
            LargePacketsLost,
            WatchStarved,
            StaleLeader,
        ];
    }

    /// <summary>All endpoint causes, highest priority first.</summary>
    public static IReadOnlyList<Cause> All => ByPriority;

    /// <summary>Returns the first cause that matches the endpoint's state and evidence, or null if the state shows no problem.</summary>
    public static Cause? Find(CauseContext context)
    {
        var endpoint = context.Endpoint;

        // An endpoint that fails new connections because of its certificate, or the exporter's, is treated as having a TLS error.
        var state = endpoint.Probes.NewConnectionError is { Kind: GrpcFailureKind.Tls } ? EndpointState.TlsError : endpoint.State;
        var cause = Array.Find(ByPriority, cause => cause.Matches(state, endpoint.Stall) && cause.AppliesTo(context));
        return cause is { IsConnectionFailure: false, IsExporterSide: false } && LearnerCatchingUp.AppliesTo(context)
            ? LearnerCatchingUp
            : cause;
    }

    /// <summary>Returns a step that fits the evidence better than that of the cause, or null if there is none.</summary>
    public static string? FindStepTemplate(Cause cause, CauseContext context)
    {
        // The alarm is the cause. Only the member that raised it may be unknown.
        if (cause == NoSpaceElsewhere)
        {
            return "Find the member whose database is full: compare each member's size with its quota. "
                + "Disarm the alarm once all are below their quota.";
        }

        return UnreachableStep.Find(cause, context) ?? ConfigurationStep.Find(cause, context.Endpoint, context.State);
    }

    /// <summary>Returns the severity of the alert for a state, or info if the state has no alert.</summary>
    /// <param name="hasLeader">Whether a quorum of the cluster agrees on a leader.</param>
    public static Severity GetSeverity(EndpointState state, bool hasLeader)
    {
        if (state == EndpointState.NoLeader && hasLeader)
        {
            return PartitionedFromPeers.Level;
        }

        var fallback = Array.FindLast(ByPriority, cause => cause.State == state);
        return fallback?.Level ?? Severity.Info;
    }
}
