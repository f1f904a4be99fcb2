using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Data;
using EtcdProbeExporter.Diagnostics.Checks.Evidence;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Advice;

/// <summary>
/// Keeps every step from bringing a member with the old data into a cluster that was emptied or restored. Adding or replacing that member
/// discards what may be the only copy. <see cref="SilentMemberGuard"/> covers the step for that member itself.
/// </summary>
internal static class OldDataGuard
{
    private const string KeepOldData =
        "Do not start, add or replace a member that still has its data from before the rollback or restore. It may hold the only copy. "
        + "Copy its data directory, and follow the runbook EtcdDataRolledBack.";

    private const string CopyBeforeAnyStart =
        "Do not start any member until you have copied the data directory of each one that has not responded since the rollback. "
        + "It may hold the only copy, which the others can overwrite. Then follow the runbook EtcdDataRolledBack.";

    /// <summary>Returns the template of the read-only step that replaces that of the cause, or null if its step is safe.</summary>
    /// <param name="endpoint">The endpoint of the finding, or null for the whole cluster.</param>
    /// <param name="earlier">See <see cref="DiagnosisMemory.LargerMembership"/>.</param>
    public static string? FindSafeStep(Cause cause, EndpointHealth? endpoint, ClusterState state, LargerMembership? earlier)
    {
        if (state.Restores is not [.., var restore] || !AppliesTo(cause))
        {
            return null;
        }

        var isRecent = state.TakenAt - restore.At < ConsistencyFindings.ReportingDuration;
        if (endpoint is not null && EndpointConditions.IsProxy(endpoint, state))
        {
            // With a leader, the step starts only the proxy. Without one, it starts members of which nothing is known.
            return isRecent && !state.View.HasEffectiveLeader ? KeepOldData : null;
        }

        var hasMissedRestore = state.Endpoints.Where(member => !EndpointConditions.IsProxy(member, state)).ToLookup(state.HasMissedRestore);
        if (endpoint is not null && cause.Action == RemediationAction.Start)
        {
            if (state.HasMissedRestore(endpoint))
            {
                return KeepOldData;
            }

            // Once the members with the new data are all stopped, as the runbook says, the next start decides which history survives.
            // The hold must end, because a member can stay down for good. A running one would form a quorum with the next to start.
            var isNewDataStopped = !hasMissedRestore[false].Any(member => member.IsResponding);
            var isOldDataAtRisk = hasMissedRestore[true].Any(member => isRecent || member.Probes.AcceptsConnections == true);
            return restore.Restore.IsRollback && isNewDataStopped && isOldDataAtRisk ? CopyBeforeAnyStart : null;
        }

        // A member whose data differs soon after a restore was likely started with the old data.
        var mayReplaceOldData = cause.Action == RemediationAction.Replace && isRecent;

        // Discovery drops the endpoints of the members that the new cluster does not list.
        var isMemberMissing = RestoreFinding.HasShrunkWithRestore(state, earlier) || hasMissedRestore[true].Any();
        return mayReplaceOldData || isMemberMissing ? KeepOldData : null;
    }

    /// <summary>Whether the step would need this guard after a rollback that the exporter missed, because it restarted too.</summary>
    public static bool IsUnguarded(FirstStep step, ClusterState state) =>
        state.Restores is [] && AppliesTo(step.Cause) && step.Action == step.Cause.Action;

    private static bool AppliesTo(Cause cause) => cause.StartsMember || cause.Action == RemediationAction.Replace;
}
