using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Checks.Data;

/// <summary>Reports violated consistency guarantees and hashes that differ.</summary>
internal static class ConsistencyFindings
{
    public static readonly Cause ConsistencyViolated = new("inconsistent", AlertCatalog.ConsistencyViolation, RemediationAction.Investigate)
    {
        PresentTense = "violated a consistency guarantee",
        PastTense = "violated a consistency guarantee",
        Kind = CauseKind.Data,
        StepTemplate = "Do not restart or defragment any member. Back up every member's data directory, then compare the members at one "
            + "revision with etcdctl endpoint hashkv --rev.",
    };

    /// <summary>
    /// How long a violation or a restore is reported. Its effects remain, but the status page must show the current state.
    /// </summary>
    public static readonly TimeSpan ReportingDuration = TimeSpan.FromHours(1);

    public static IEnumerable<Finding> CheckViolations(ClusterState state) =>
        state.Violations.Where(v => state.TakenAt - v.At < ReportingDuration).Select(v => Finding.Create(
            ConsistencyViolated, null,
            $"a consistency guarantee was violated at {v.At.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC ({v.Violation.Kind.Label()})",
            v.Violation.Description));

    public static IEnumerable<Finding> CheckHash(EndpointHealth endpoint, ClusterState state)
    {
        if (endpoint.State != EndpointState.Corrupt && CorruptionCauses.HasHashMismatch(endpoint, state))
        {
            yield return Finding.CreateFault(
                CorruptionCauses.HashMismatchWithoutAlarm,
                endpoint.Label,
                $"{DisplayFormat.FormatEndpoint(endpoint.Probes, state.View)} has data that differs from the {state.HashComparison!.MemberCount - 1} members it was compared with",
                "reads through this endpoint can return incorrect results");
        }
    }
}
