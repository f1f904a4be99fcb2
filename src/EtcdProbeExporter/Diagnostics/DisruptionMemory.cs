using System.Collections.Immutable;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>The immutable state that <see cref="DisruptionGate"/> carries from one evaluation to the next.</summary>
/// <param name="Interval">The probe interval.</param>
/// <param name="Timeout">The probe timeout.</param>
internal sealed record DisruptionMemory(TimeSpan Interval, TimeSpan Timeout)
{
    /// <summary>The memory of a single evaluation, such as that of <c>check</c>. No disruptive step passes the gate with it.</summary>
    public static readonly DisruptionMemory None = new(TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(5));

    private static readonly TimeSpan MinRememberedStall = TimeSpan.FromSeconds(3);

    /// <summary>How long evidence must hold. The minimum outlasts an election at etcd's default election timeout.</summary>
    public TimeSpan HoldDuration => (3 * Interval).AtLeast(TimeSpan.FromSeconds(3));

    /// <summary>The age at which a sample is stale. A hung operation yields one result per interval plus timeout, or more.</summary>
    public TimeSpan MaxSampleAge => 2 * (Interval + Timeout);

    /// <summary>How long after a step was last shown for one member the gate passes no step for another.</summary>
    public TimeSpan Cooldown => (2 * HoldDuration).AtLeast(TimeSpan.FromMinutes(2));

    /// <summary>The time of the newest evaluation, or null before the first.</summary>
    public Instant? EvaluatedAt { get; init; }

    /// <summary>The members that met every precondition of the gate in the previous evaluation, keyed by endpoint.</summary>
    public ImmutableDictionary<string, SuspectedMember> Suspects { get; init; } = ImmutableDictionary<string, SuspectedMember>.Empty;

    /// <summary>The most recent disruptive step that passed the gate, or null if none has.</summary>
    public AdvisedDisruption? LastAdvised { get; init; }

    /// <summary>
    /// The endpoints whose member had a confirmed disk stall and has not been usable since, and when the stall was last diagnosed.
    /// </summary>
    public ImmutableDictionary<string, Instant> StalledDisks { get; init; } = ImmutableDictionary<string, Instant>.Empty;

    /// <summary>Replaces the cause of a finding if earlier evaluations explain it better than the current samples do.</summary>
    public Finding Recall(Finding finding, ClusterState state)
    {
        if (state.FindEndpoint(finding.Endpoint) is not { } endpoint || finding.Cause is not { } cause)
        {
            return finding;
        }

        // A stall that was traced to the disk stays a disk stall while the samples are inconclusive, as when Status starts to hang too.
        if (IsInconclusive(cause, endpoint) && WasJustDiagnosedWithDiskStall(endpoint.Label, state.Probes.TakenAt))
        {
            return finding with { Cause = EndpointCauses.DiskStalled };
        }

        if (!StalledDisks.TryGetValue(endpoint.Label, out var diagnosedAt))
        {
            return finding;
        }

        if (finding.IsFault && (EndpointCauses.IsUnexplainedExit(cause) || cause == EndpointCauses.Unreachable))
        {
            return finding.WithCause(EndpointCauses.DownAfterDiskStall, state);
        }

        // After its disk recovers, a member responds to heartbeats before it receives the entries or the snapshot that it missed.
        return cause == EndpointCauses.EntriesNotAppended && state.Probes.TakenAt - diagnosedAt < EndpointCauses.CatchUpGracePeriod
            ? finding.WithCause(EndpointCauses.Rejoining, state)
            : finding;
    }

    /// <summary>
    /// Remembers the disk stalls that have lasted for a few seconds, whether or not the gate has approved a stop. An operator may stop the
    /// member in either case.
    /// </summary>
    public DisruptionMemory RecordDiskStalls(IEnumerable<Finding> findings, ClusterState state)
    {
        var recovered = StalledDisks.Keys.Where(label => state.FindEndpoint(label) is null or { Traits.IsUsable: true });
        var stalled = findings.Where(f => f.Cause == EndpointCauses.DiskStalled).Select(f => state.FindEndpoint(f.Endpoint)!)
            .Where(e => e.StateDuration >= MinRememberedStall || StalledDisks.ContainsKey(e.Label)
                || state.Probes.TakenAt - Suspects.GetValueOrDefault(e.Label)?.Since >= HoldDuration)
            .Select(e => KeyValuePair.Create(e.Label, state.Probes.TakenAt));
        return this with { StalledDisks = StalledDisks.RemoveRange(recovered).SetItems(stalled) };
    }

    /// <summary>Whether the samples neither confirm a blocked WAL write nor show that the WAL has advanced.</summary>
    private static bool IsInconclusive(Cause cause, EndpointHealth endpoint) =>
        (cause == EndpointCauses.RaftIndexStopped || cause == EndpointCauses.BackendStalled) && endpoint.Stall != StallLocation.Database
            && !(endpoint.Probes.Storage?.Samples is [var previous, var current] && current.HasWalAdvancedSince(previous));

    private bool WasJustDiagnosedWithDiskStall(string endpoint, Instant now) =>
        Suspects.GetValueOrDefault(endpoint)?.Cause == EndpointCauses.DiskStalled
            || (StalledDisks.TryGetValue(endpoint, out var at) && at == EvaluatedAt && now - at <= MaxSampleAge);
}

/// <summary>A member for which there has been evidence in every evaluation since <paramref name="Since"/>.</summary>
internal sealed record SuspectedMember(ulong MemberId, Cause Cause, Instant Since);

/// <summary>A disruptive step that was last shown at <paramref name="At"/>, with the hash comparison that was current then.</summary>
internal sealed record AdvisedDisruption(ulong MemberId, Instant At, HashComparisonResult? Hashes);
