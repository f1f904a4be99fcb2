using System.Collections.Immutable;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Tracking;

/// <summary>The immutable state that the diagnosis carries from one evaluation to the next.</summary>
/// <param name="Interval">The probe interval.</param>
/// <param name="Timeout">The probe timeout.</param>
internal sealed record DiagnosisMemory(TimeSpan Interval, TimeSpan Timeout)
{
    /// <summary>The memory of a single evaluation, such as that of <c>check</c>.</summary>
    public static readonly DiagnosisMemory None = new(TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(5));

    public Thresholds Thresholds { get; init; } = Thresholds.Default;

    /// <summary>The endpoints whose disk hung or was slow enough to page in the last minute in which they responded.</summary>
    public ImmutableDictionary<string, FailingDisk> FailingDisks { get; init; } = ImmutableDictionary<string, FailingDisk>.Empty;

    /// <summary>The last time that the cluster had more than two voting members, or null if that was not seen.</summary>
    public LargerMembership? LargerMembership { get; init; }

    public PeerSilences Silences { get; init; } = PeerSilences.None;

    public FindingAges Ages { get; init; } = FindingAges.None;

    public DegradationTracker Degradation { get; init; } = DegradationTracker.None;

    public ChangeTracker? Changes { get; init; }
}

/// <summary>A member list with more than two voting members, and when it was last seen.</summary>
internal sealed record LargerMembership(ulong? ClusterId, IReadOnlyList<ClusterMember> Members, Instant SeenAt)
{
    /// <summary>Returns null unless the cluster has more than two voting members.</summary>
    public static LargerMembership? From(ClusterState state) =>
        state.View is { Voters.Count: > 2, MemberList: { } members } view ? new(view.MainClusterId, members, state.Probes.TakenAt) : null;
}
