namespace EtcdProbeExporter.Alerting;

/// <summary>
/// Decides whether the own step of an alert is safe, from the action that its template declares. An alert whose step is not safe gives the
/// step for the situation instead.
/// </summary>
internal static class StepSafety
{
    // A defragmentation blocks its member, so it counts as a restart.
    private static readonly RemediationAction[] TakesMemberOutOfService =
        [RemediationAction.Restart, RemediationAction.Stop, RemediationAction.Replace];

    private static readonly RemediationAction[] ChangesData = [RemediationAction.ReclaimSpace, RemediationAction.Disarm];

    private static readonly Dictionary<Situation, RemediationAction[]> ForbiddenActions = new()
    {
        // Reducing the load on a member moves its clients, and the fastest member can be on the other side of a split brain.
        [Situation.DataDiffers] = [RemediationAction.Start, .. TakesMemberOutOfService, .. ChangesData, RemediationAction.ReduceLoad],

        // A member that is down may hold the only copy of the old data.
        [Situation.Rollback] = [RemediationAction.Start, .. TakesMemberOutOfService, .. ChangesData],

        // Losing another member can cost the quorum.
        [Situation.MemberFailing] = TakesMemberOutOfService,
    };

    public static bool Forbids(this Situation situation, RemediationAction action) => ForbiddenActions[situation].Contains(action);
}

/// <summary>A condition of a cluster in which some steps are unsafe.</summary>
internal enum Situation
{
    DataDiffers,
    Rollback,
    MemberFailing,
}
