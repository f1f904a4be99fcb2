using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Checks.Credentials;
using EtcdProbeExporter.Diagnostics.Checks.Data;
using EtcdProbeExporter.Diagnostics.Checks.Disk;
using EtcdProbeExporter.Diagnostics.Checks.Exporter;
using EtcdProbeExporter.Diagnostics.Checks.JsonGateway;
using EtcdProbeExporter.Diagnostics.Checks.Latency;
using EtcdProbeExporter.Diagnostics.Checks.LeasesAndWatches;
using EtcdProbeExporter.Diagnostics.Checks.Lifecycle;
using EtcdProbeExporter.Diagnostics.Checks.Load;
using EtcdProbeExporter.Diagnostics.Checks.Membership;
using EtcdProbeExporter.Diagnostics.Checks.Network;
using EtcdProbeExporter.Diagnostics.Checks.Releases;
using EtcdProbeExporter.Diagnostics.Checks.Space;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>Lists every cause, and sets the priorities. The directories in <c>Checks</c> define the causes.</summary>
internal static class CauseCatalog
{
    /// <summary>The causes of one endpoint, highest priority first. Each state ends with a definition that has no condition.</summary>
    private static readonly Cause[] ByPriority =
    [
        // Timeouts at a proxy come first, because the causes below assume that the endpoint is a single member.
        ProxyCauses.ProxyPartlyUnresponsive,
        ProxyCauses.ProxyWritesPartlyStalled,
        ProxyCauses.ProxyReadsPartlyStalled,

        // Unreachable. A name that is known to work and has no DNS record counts like a refused connection. A member that has peer
        // traffic, was removed or has split off is not simply down, so those causes precede the ones that rely on the connection error.
        CredentialCauses.CredentialsNotLoaded,
        NetworkCauses.DnsServerUnresponsive,
        SplitMemberCauses.DownAfterSplit,
        NetworkCauses.DnsNameNotFound,
        NetworkCauses.PartitionedFromClients,
        MembershipCauses.Removed,
        AddressCauses.WrongScheme, // Precedes NoBackend, which also matches a connection that is closed without a response.
        ProxyCauses.NoBackend,
        ProcessCauses.DownAfterDiskStall,
        ProcessCauses.DownWithFullDisk,
        StartupCauses.RefusingClients,
        StartupCauses.RestartingRepeatedly,
        ProcessCauses.DownAfterSlowDisk,
        ProcessCauses.Down,
        NetworkCauses.NotAcceptingConnections,
        NetworkCauses.Unreachable,

        // Unresponsive. The process is blamed only if its peers receive no traffic from it either.
        SplitMemberCauses.UnresponsiveAfterSplit,
        StartupCauses.CatchingUp,
        StartupCauses.NotJoined,
        StartupCauses.RunningNotServing,
        CredentialCauses.LateResponsesToLogin,
        NetworkCauses.UnresponsiveNetworkPath,
        ProcessCauses.ProcessHung,
        ProcessCauses.UnresponsiveUndiagnosed,

        // TLS error. Certificates matter only once the scheme and the port are right.
        AddressCauses.TlsSchemeMismatch,
        AddressCauses.TlsPeerNotEtcd,
        CredentialCauses.NoClientCertificate,
        CredentialCauses.ClientCertificateExpired,
        CredentialCauses.ClientCertificateRejected,
        CredentialCauses.CertificateExpired,
        CredentialCauses.CertificateNameMismatch,
        CredentialCauses.CertificateUntrusted,
        CredentialCauses.TlsHandshakeFailed,

        // Unauthorized.
        CredentialCauses.LoginRejected,
        CredentialCauses.NoUser,
        CredentialCauses.UserRejected,

        // Alarms. A stale alarm has already been disarmed, so the usual steps would not help. Disarming a CORRUPT alarm is
        // recommended only if no hash differs.
        NoSpaceCauses.StaleNoSpaceAlarm,
        CorruptionCauses.StaleCorruptAlarm,
        NoSpaceCauses.NoSpaceAlarmDisarmed,
        CorruptionCauses.CorruptAlarmDisarmed,
        NoSpaceCauses.SpaceAvailable,
        NoSpaceCauses.NoSpaceElsewhere,
        NoSpaceCauses.QuotaTooSmall,
        NoSpaceCauses.OutOfSpaceAndFragmented,
        NoSpaceCauses.OutOfSpace,
        CorruptionCauses.CorruptAlarmWithHashMismatch,
        CorruptionCauses.CorruptAlarmWithMatchingHashes,
        CorruptionCauses.CorruptAlarm,

        // Foreign.
        MembershipCauses.InOriginalCluster,
        SplitMemberCauses.SplitOff,
        MembershipCauses.ForeignCluster,

        // Write stall in the WAL or the backend. A member that still responds to heartbeats has no stalled disk.
        StartupCauses.ApplyingSnapshot,
        StalledDiskCauses.RejoiningAfterDiskStall,
        StallCauses.EntriesNotAppended,
        StalledDiskCauses.DiskStalled,
        StalledDiskCauses.DiskStillStalled,
        StallCauses.BackendStalled,

        // Write stall in an unclear location. A member that is rejoining needs no action.
        LeaderCauses.Rejoining,
        CredentialCauses.LoginStalled,
        StallCauses.WritesStalled,

        // Apply stall.
        StallCauses.ApplyStalled,

        // Defragmenting.
        StallCauses.Defragmenting,

        // No leader. If the cluster has a leader, the member counts as partitioned only if no heartbeats reach it.
        MembershipCauses.RemovedWhilePartitioned,
        LeaderCauses.LeaderChanged,
        NetworkCauses.PartitionedFromPeers,
        LeaderCauses.NotFollowingLeader,
        LeaderCauses.Leaderless,

        // Read stall.
        StallCauses.ReadsStalled,

        // Slow. These causes only describe the slowness. A search finds the resource.
        SlownessCauses.RecoveringFromSlow,
        ProxyCauses.ProxyPartlySlow,
        SlownessCauses.SlowClientNetwork,
        SlownessCauses.Slow,

        // Watch stall.
        WatchFindings.WatchStalled,

        // Unknown. A response that is not from etcd is conclusive even before the first probe round is complete.
        AddressCauses.NotEtcd,
        CredentialCauses.SlowLogin,
        UnclassifiedCauses.NotEvaluated,
        UnclassifiedCauses.Unknown,

        // These causes have no state, so the search by state never matches them. The code that detects one refers to it by name.
        UnclassifiedCauses.Flapping,
        StartupCauses.LearnerCatchingUp,
        StartupCauses.RestartedInTurn,
        CorruptionCauses.HashMismatchWithoutAlarm,
        LeaseFindings.LeasesNotRenewed,
        LeaseFindings.LeasesWaitingForLeader,
        LeaseFindings.LeaseExpiredEarly,
        LeaseFindings.LeaseNotExpiring,
        LargePacketFinding.LargePacketsLost,
        WatchFindings.WatchStarved,
        SplitBrainFindings.StaleLeader,
        JsonGatewayFindings.Failing,
        JsonGatewayFindings.Disabled,
        JsonGatewayFindings.Disconnected,
        JsonGatewayFindings.Hung,
        JsonGatewayFindings.Unreachable,
        JsonGatewayFindings.RejectsCommonName,
    ];

    /// <summary>
    /// The searches. A cause precedes those that it can be mistaken for: load uses up the CPU, a lack of CPU
    /// raises the peer RTT, and each of them can cause elections.
    /// </summary>
    private static readonly Func<ClusterWindow, IEnumerable<DegradationEvidence>>[] Searches =
    [
        ClientLoadSearch.FindClientLoad,
        SlowDiskSearch.FindSlowFsyncs,
        SlowDiskSearch.FindRareLongFsyncs,
        SlowDiskSearch.FindStallsBeforeExits,
        CpuSearch.FindCpuStarvation,
        SlowDiskSearch.FindSlowCommits,
        PeerNetworkSearch.FindSlowPeerLink,
        ElectionSearch.FindRepeatedElections,
        PeerNetworkSearch.FindSlowPeerNetwork,
        SlowRequestSearch.FindSlowRequests,
        SlowDiskSearch.FindSlowBackend,
    ];

    /// <inheritdoc cref="ByPriority"/>
    public static IReadOnlyList<Cause> Endpoint => ByPriority;

    /// <summary>The causes that need fixing but do not affect clients yet, so they open no incident.</summary>
    public static IReadOnlyList<Cause> Latent { get; } =
    [
        CertificateFindings.CertificateExpiring,
        CertificateFindings.PeerCertificateExpiring,
        CertificateFindings.ClientCertificateExpiring,
        CertificateFindings.CredentialsUnusable,
        MembershipCauses.NotInMemberList,
        MembershipCauses.NeverStarted,
        MembershipCauses.LearnerNeverStarted,
        MembershipCauses.LearnerStatusMismatch,
        MembershipCauses.DuplicateMember,
        MembershipCauses.MemberListsDiffer,
        ReleaseFindings.DataLossBug,
        QuotaFindings.DatabaseFillingUp,
        QuotaFindings.DatabaseQuotaLow,
        QuotaFindings.NotCompacted,
        QuotaFindings.FillingUpWithoutCompaction,
        DiskSpaceFinding.DiskSpaceLow,
        DiskSpaceFinding.DiskFull,
        MemberLoadFindings.OpenFilesHigh,
        BackupFindings.BackupListingFailed,
        BackupFindings.BackupOld,
        BackupFindings.BackupSmall,
    ];

    /// <summary>All cluster causes. The order is not a priority.</summary>
    public static IReadOnlyList<Cause> Cluster { get; } =
    [
        ClusterCauses.QuorumLost,
        ClusterCauses.NoLeader,
        ClusterCauses.WritesFailing,
        ClusterCauses.ReadsFailing,
        ClusterCauses.FailureToleranceExhausted,
        ClusterCauses.ApplyStalled,
        ClusterCauses.CommitStalled,
        SplitBrainFindings.SplitBrain,
        SplitBrainFindings.SplitBrainSuspected,
        ConsistencyFindings.ConsistencyViolated,
        RestoreFinding.RolledBack,
        MisconfigurationFinding.ExporterMisconfigured,
        UnseenCluster.Unseen,
    ];

    /// <summary>The causes that come from comparing the members over about a minute.</summary>
    public static IReadOnlyList<Cause> Degradation { get; } =
    [
        ClientLoadSearch.ClientLoad,
        SlowDiskSearch.SlowFsyncs,
        SlowDiskSearch.StalledFsync,
        CpuSearch.CpuStarvation,
        SlowDiskSearch.SlowCommits,
        PeerNetworkSearch.SlowPeerLink,
        ElectionSearch.RepeatedElections,
    ];

    /// <summary>Returns the first cause that matches the endpoint's state and evidence, or null if the state shows no problem.</summary>
    public static Cause? Find(CauseContext context)
    {
        var endpoint = context.Endpoint;

        // An endpoint that fails new connections because of its certificate, or the exporter's, is treated as having a TLS error.
        var state = endpoint.Probes.NewConnectionError is { Kind: GrpcFailureKind.Tls } ? EndpointState.TlsError : endpoint.State;
        var cause = Array.Find(ByPriority, cause => cause.Matches(state, endpoint.Stall) && cause.AppliesTo(context));
        return cause is { IsConnectionFailure: false, IsExporterSide: false } && StartupCauses.LearnerCatchingUp.AppliesTo(context)
            ? StartupCauses.LearnerCatchingUp
            : cause;
    }

    /// <summary>Returns the severity of the alert for a state, or info if the state has no alert.</summary>
    /// <param name="hasLeader">Whether a quorum of the cluster agrees on a leader.</param>
    public static Severity GetSeverity(EndpointState state, bool hasLeader)
    {
        if (state == EndpointState.NoLeader && hasLeader)
        {
            return NetworkCauses.PartitionedFromPeers.Level;
        }

        var fallback = Array.FindLast(ByPriority, cause => cause.State == state);
        return fallback?.Level ?? Severity.Info;
    }

    /// <summary>Returns the evidence for each suspect of each cause, in the order of the searches.</summary>
    public static IReadOnlyList<DegradationEvidence> FindEvidence(ClusterWindow window) =>
        [.. Searches.SelectMany((search, position) => search(window).Select(evidence => evidence with { Position = position }))];
}
