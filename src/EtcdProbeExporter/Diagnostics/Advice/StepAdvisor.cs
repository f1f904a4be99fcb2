using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Credentials;
using EtcdProbeExporter.Diagnostics.Checks.Latency;
using EtcdProbeExporter.Diagnostics.Checks.Membership;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.MemberMetrics;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics.Advice;

/// <summary>Writes the step of a finding, with the cluster's names filled in.</summary>
internal static partial class StepAdvisor
{
    private const string DiscoveredAddressStep = "Check the DNS record, certificate and --advertise-client-urls of member {member}. "
        + "The exporter took {endpoint} from the member list.";

    /// <summary>Returns the step for each finding that has one. A consequence gets the step of its root cause.</summary>
    public static Dictionary<Finding, FirstStep> AdviseAll(IEnumerable<Finding> findings, ClusterState state, Signal? largestChange = null)
    {
        var steps = new Dictionary<Finding, FirstStep>(ReferenceEqualityComparer.Instance);
        foreach (var finding in findings)
        {
            if (Advise(finding.CausedBy ?? finding, state, largestChange) is { } step)
            {
                steps[finding] = step;
            }
        }

        return steps;
    }

    /// <param name="state">The cluster state that produced the finding.</param>
    /// <param name="largestChange">The signal that rose most when the problem began, or null.</param>
    public static FirstStep? Advise(Finding finding, ClusterState state, Signal? largestChange = null)
    {
        if (finding.Cause is not { } cause)
        {
            return null;
        }

        var endpoint = state.FindEndpoint(finding.Endpoint);
        var template = finding.StepTemplate;
        var correctsAddress = cause is { IsExporterSide: true, Target: RemediationTarget.Configuration };
        if (correctsAddress && endpoint?.Probes.Source == EndpointSource.Discovered)
        {
            // The address is not in the configuration, so there is nothing to correct there.
            cause = cause with { Action = RemediationAction.Investigate, Target = RemediationTarget.None };
            template = DiscoveredAddressStep;
        }

        // The cause's own step must hold without any measurements, so a step that uses them is preferred.
        template ??= UndeterminedStep.Find(finding, cause, state, largestChange) ?? cause.StepTemplate;
        var member = endpoint is null ? "" : DisplayFormat.GetUniqueMemberName(endpoint.Probes, state.View);
        var node = endpoint is null ? "" : DisplayFormat.GetNodeName(endpoint.Probes, state.View);
        var command = template.EndsWith("{command}", StringComparison.Ordinal) ? PermissionGrant.FormatCommand(state.Access) : null;
        var pod = FindPodName(node);
        var text = pod is null ? template : template.Replace("node {node}", "the node of pod {node}", StringComparison.Ordinal);
        var filledIn = PlaceholderRegex().Replace(SectionReference.Expand(text), match => ResolvePlaceholder(match.Groups[1].Value));
        return new FirstStep(cause, filledIn)
        {
            Endpoint = endpoint?.Label,
            Member = member,
            Node = node,
            Command = command,
            Section = SectionReference.Find(template),
            Successor = finding.Successor,
            EndpointOrder = cause.Target == RemediationTarget.DatabaseSpace ? GetEndpointsLeaderLast(state) : [],
        };

        string ResolvePlaceholder(string name) => name switch
        {
            "cluster" => state.Probes.Name,
            "permission" => PermissionGrant.Describe(state.Access),
            "command" => command!,
            "member" when MembershipCauses.IsNeverStarted(cause) => FormatMembersThatNeverStarted(state.View),
            "member" when member.Length > 0 => member,
            _ when endpoint is null => $"that {name}",
            "node" => pod ?? node,
            _ => endpoint.Label,
        };
    }

    /// <summary>A pod's DNS name is POD.SERVICE.NAMESPACE.svc and the cluster domain (Kubernetes, "DNS for Services and Pods").</summary>
    private static string? FindPodName(string host) => host.Split('.') is [var pod, _, _, "svc", ..] ? pod : null;

    /// <summary>A member has no name until it starts.</summary>
    private static string FormatMembersThatNeverStarted(ClusterView view) => DisplayFormat.JoinNames(
        [.. view.MemberList!.Where(m => m.NeverStarted).Select(m => m.PeerUrls is [var url, ..] ? url : EtcdId.Format(m.Id))]);

    private static IReadOnlyList<string> GetEndpointsLeaderLast(ClusterState state) =>
    [
        .. state.Endpoints.Select(e => (e.Label, Member: e.Metadata?.MemberId))
            .Where(e => e.Member is not null).OrderBy(e => e.Member == state.View.Leader?.MemberId)
            .DistinctBy(e => e.Member).Select(e => e.Label),
    ];

    [GeneratedRegex(@"\{(endpoint|member|node|cluster|permission|command)\}")]
    private static partial Regex PlaceholderRegex();
}
