using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Runbooks;

/// <summary>A section of a runbook. The property names are JSON fields.</summary>
/// <param name="Page">The name of the runbook.</param>
/// <param name="Anchor">The anchor of the section's heading.</param>
internal sealed record RunbookSection(string Page, string Anchor)
{
    private const string PlatformsPage = "Platforms";

    private const string DatabaseSpacePage = "DatabaseSpace";

    private static readonly RunbookSection StartMember = new(Cause.StartupRunbook, "start-a-member");

    private static readonly RunbookSection ReplaceMember = new(Cause.StartupRunbook, "replace-a-member");

    /// <summary>Returns the section that does what the step says. A step that was held back has another action than its cause.</summary>
    public static RunbookSection ForStep(FirstStep step) => step switch
    {
        { Action: RemediationAction.Start } => StartMember,

        // The section says when such a member may start, and what to do otherwise.
        { KeepsMemberStopped: true } => StartMember,
        { Cause.StartsMember: true, Target: RemediationTarget.Disk } => StartMember,

        // The alert of this cause is about the exporter's endpoints, but the member may hold the only copy of the data.
        { Cause.Name: "original_cluster" } => new(AlertCatalog.SplitBrainPage.Name, "diagnosis"),
        { Action: RemediationAction.Restart } => new(PlatformsPage, "restart-a-member"),
        { Action: RemediationAction.Stop } => new(PlatformsPage, "stop-and-start-a-member"),
        { Action: RemediationAction.Replace } => ReplaceMember,
        { Successor: not null } => new("EtcdWalFsyncSlow", "transfer-leadership"),
        { Cause.Name: "space_available" } => new(DatabaseSpacePage, "disarm-the-alarm"),
        { Cause.Name: "quota_differs" } => new(DatabaseSpacePage, "raise-the-quota"),
        { Target: RemediationTarget.DatabaseSpace } => new(DatabaseSpacePage, "compact-and-defragment"),

        // A step that names this runbook either adds a member again, or looks up a log line.
        { Runbook: Cause.StartupRunbook, Cause: { StartsMember: true, State: not EndpointState.Unresponsive } } => ReplaceMember,
        { Runbook: Cause.StartupRunbook } => new(Cause.StartupRunbook, "find-the-cause"),
        { Action: RemediationAction.Investigate } => new(step.Runbook ?? step.Cause.Alert.Name, "diagnosis"),
        _ => new(step.Runbook ?? step.Cause.Alert.Name, "mitigation"),
    };

    /// <summary>Returns the heading, or null if another release of the exporter named a section that this one lacks.</summary>
    public string? FindHeading() => Runbook.Find(Page)?.FindHeading(Anchor);
}
