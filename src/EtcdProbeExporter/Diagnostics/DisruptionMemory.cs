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

    /// <summary>The endpoints whose member was to be stopped for a stalled disk and has not been usable since.</summary>
    public ImmutableHashSet<string> StalledDisks { get; init; } = [];

    /// <summary>Replaces the cause of a finding if earlier evaluations explain it better than the current samples do.</summary>
    public Finding Recall(Finding finding, ClusterState state)
    {
        if (state.FindEndpoint(finding.Endpoint) is not { } endpoint)
        {
            return finding;
        }

        if ((finding.Cause == EndpointCauses.Down || finding.Cause == EndpointCauses.Unreachable) && StalledDisks.Contains(endpoint.Label))
        {
            var cause = EndpointCauses.DownAfterDiskStall;
            return finding with
            {
                Cause = cause,
                Summary = $"{DisplayFormat.FormatEndpoint(endpoint.Probes, state.View)} {cause.PresentTense}",
            };
        }

        // A stall that was already traced to the disk does not become a possible defragmentation when Status starts to hang too.
        return finding.Cause == EndpointCauses.BackendStalled && Suspects.GetValueOrDefault(endpoint.Label) is { } suspect
            && EndpointCauses.IsDiskStall(suspect.Cause)
            ? finding with { Cause = suspect.Cause }
            : finding;
    }
}

/// <summary>A member for which there has been evidence in every evaluation since <paramref name="Since"/>.</summary>
internal sealed record SuspectedMember(ulong MemberId, Cause Cause, Instant Since);

/// <summary>A disruptive step that was last shown at <paramref name="At"/>, with the hash comparison that was current then.</summary>
internal sealed record AdvisedDisruption(ulong MemberId, Instant At, HashComparisonResult? Hashes);
