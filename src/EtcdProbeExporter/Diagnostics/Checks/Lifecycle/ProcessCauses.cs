using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Evidence;
using EtcdProbeExporter.Diagnostics.Checks.Space;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using static EtcdProbeExporter.Diagnostics.Checks.Evidence.EndpointConditions;

namespace EtcdProbeExporter.Diagnostics.Checks.Lifecycle;

/// <summary>Causes for a member whose process is down or unresponsive.</summary>
internal static class ProcessCauses
{
    public static readonly Cause Down = new("down", AlertCatalog.EndpointDown, RemediationAction.Start)
    {
        RequiredEvidence = "The node refuses the connection, or an address that is known to work has no DNS record, as for a stopped pod.",
        PresentTense = "is down",
        PastTense = "was down",
        ShortText = "down",
        State = EndpointState.Unreachable,
        Condition = static (endpoint, cluster) =>
            HasProblem(endpoint, ConnectionProblem.ConnectionRefused, ConnectionProblem.HostNotFound) && !IsUnlisted(endpoint, cluster),
        StepTemplate = "Read the last log lines of member {member} on node {node}, then follow {MemberWillNotStart: Start a member}.",
    };

    public static readonly Cause DownAfterDiskStall =
        new("down_after_disk_stall", AlertCatalog.EndpointDown, RemediationAction.Repair, RemediationTarget.Disk)
        {
            RequiredEvidence = "The member is down, and its disk hung or was slow enough to page in the minute before it stopped.",
            PresentTense = "is down after its disk stalled",
            PastTense = "was down after its disk stalled",
            ShortText = "down",
            State = EndpointState.Unreachable,
            Condition = static (endpoint, _) => endpoint.Probes.NewConnectionError is null || IsRefusing(endpoint),
            ContextCondition = static context => context.FailingDisk?.HungAt is not null,
            StepTemplate = "Repair the disk of member {member} on node {node} first if it still hangs or is very slow. Then follow "
                + "{MemberWillNotStart: Start a member}.",
        };

    public static readonly Cause DownAfterSlowDisk = DownAfterDiskStall with
    {
        Condition = Down.Condition,
        ContextCondition = static context => context.FailingDisk is not null,
        FormatEvidence = static (endpoint, cluster) =>
            $"its disk was slow enough to page in the minute before it stopped; {StallMessages.DescribeFailures(endpoint, cluster)}",
    };

    // Starting the member would fail.
    public static readonly Cause DownWithFullDisk =
        new("down_with_full_disk", AlertCatalog.EndpointDown, RemediationAction.ReclaimSpace, RemediationTarget.Disk)
        {
            RequiredEvidence = "A member on the exporter's node is down, and the file system of disk.path is full.",
            PresentTense = "is down, and its disk is full",
            PastTense = "was down, and its disk was full",
            ShortText = "down",
            State = EndpointState.Unreachable,
            Condition = static (endpoint, _) => endpoint.Probes.Address.IsLoopback
                && (IsRefusing(endpoint) || endpoint is { Restarts.IsRepeated: true, Probes.NewConnectionError: null }),
            ContextCondition = static context => context.ExporterFindings.Any(finding => finding.Cause == DiskSpaceFinding.DiskFull),
            StepTemplate = "Free disk space on node {node} first, outside the data directory of member {member}. Then follow "
                + "{MemberWillNotStart: Start a member}.",
        };

    // Without peer traffic samples, a hung process, a member that is waiting for quorum and a broken network path look the same.
    public static readonly Cause UnresponsiveUndiagnosed = new("silent", AlertCatalog.EndpointDown, RemediationAction.Investigate)
    {
        PresentTense = "is unresponsive",
        PastTense = "was unresponsive",
        State = EndpointState.Unresponsive,
        Symptom = SymptomKind.BriefOutage,
        StepTemplate = "Cause not determined. Read the log output of member {member} on node {node}, and look up its last lines under "
            + "{MemberWillNotStart: Find the cause}.",
    };

    public static readonly Cause ProcessHung = new("frozen", AlertCatalog.EndpointDown, RemediationAction.Restart)
    {
        RequiredEvidence = "The node accepts connections, but neither clients nor peers receive anything, or its metrics or peer port has also stopped responding.",
        PresentTense = "is unresponsive (its process is likely paused or hung)",
        PastTense = "was unresponsive (its process was likely paused or hung)",
        State = EndpointState.Unresponsive,
        Condition = IsProcessHung,
        StepTemplate = "Check the process state and the log output of member {member} on node {node}. If it still does not respond, "
            + "follow {Platforms: Restart a member}.",
    };
}
