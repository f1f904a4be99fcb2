using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Data;
using EtcdProbeExporter.Diagnostics.Checks.Evidence;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics.Advice;

/// <summary>
/// Keeps every step from bringing a member with the old data into a cluster that was emptied or restored. Adding or replacing that member
/// discards what may be the only copy. Starting it mixes its data with the others', because the members keep their IDs (measured on etcd
/// 3.6).
/// </summary>
internal static class OldDataGuard
{
    private const string StartOnlyIfRestored =
        "Start member {member} only if it was restored from the same snapshot as the others. Otherwise, leave it stopped, "
        + "copy its data directory and follow the runbook EtcdDataRolledBack. It may hold the only copy of the old data.";

    private const string KeepOldData =
        "Do not start, add or replace a member that still has its data from before the rollback or restore. It may hold the only copy. "
        + "Copy its data directory, and follow the runbook EtcdDataRolledBack.";

    /// <summary>Returns the action and the template that replace those of the cause, or null if its step is safe.</summary>
    /// <param name="endpoint">The endpoint of the finding, or null for the whole cluster.</param>
    /// <param name="earlier">See <see cref="DiagnosisMemory.LargerMembership"/>.</param>
    public static (RemediationAction Action, string Template)? FindSafeStep(
        Cause cause, EndpointHealth? endpoint, ClusterState state, LargerMembership? earlier)
    {
        if (state.Restores is not [.., var restore] || !AppliesTo(cause))
        {
            return null;
        }

        var isRecent = state.TakenAt - restore.At < ConsistencyFindings.ReportingDuration;
        if (endpoint is not null && EndpointConditions.IsProxy(endpoint, state))
        {
            // With a leader, the step starts only the proxy. Without one, it starts members of which nothing is known.
            return isRecent && !state.View.HasEffectiveLeader ? (RemediationAction.Investigate, KeepOldData) : null;
        }

        if (endpoint is not null && cause.Action == RemediationAction.Start)
        {
            return HasMissed(restore, endpoint) ? (RemediationAction.Start, StartOnlyIfRestored) : null;
        }

        // A member whose data differs soon after a restore was likely started with the old data.
        var mayReplaceOldData = cause.Action == RemediationAction.Replace && isRecent;

        // Discovery drops the endpoints of the members that the new cluster does not list.
        var isMemberMissing = RestoreFinding.HasShrunkWithRestore(state, earlier)
            || state.Endpoints.Any(member => !EndpointConditions.IsProxy(member, state) && HasMissed(restore, member));
        return mayReplaceOldData || isMemberMissing ? (RemediationAction.Investigate, KeepOldData) : null;
    }

    /// <summary>Whether the step would need this guard after a rollback that the exporter missed, because it restarted too.</summary>
    public static bool IsUnguarded(FirstStep step, ClusterState state) =>
        state.Restores is [] && AppliesTo(step.Cause) && step.Action == step.Cause.Action;

    private static bool AppliesTo(Cause cause) => cause.StartsMember || cause.Action == RemediationAction.Replace;

    /// <summary>Whether the endpoint has not responded since the restore.</summary>
    private static bool HasMissed(RecordedRestore restore, EndpointHealth endpoint)
    {
        // A watch can succeed without a response, because etcd reuses the revisions of the events that it delivered before a rollback.
        var requests = endpoint.Probes.Operations.Where(o => o.Operation != ProbeOperation.Watch);
        return !requests.Any(request => request.LastSuccessAtUtc >= restore.At);
    }
}
