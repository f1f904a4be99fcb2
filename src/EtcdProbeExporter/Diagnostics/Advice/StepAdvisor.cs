using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Sampling;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>
/// The recommended first step: an action, its target, and its text with this cluster's names filled in. The step must be safe to
/// follow without any other knowledge, so it stops, restarts or replaces a member only if <see cref="DisruptionGate"/> has approved that.
/// Every finding with a cause gets a step, and <see cref="Ranking"/> selects the cluster's first step among them.
/// </summary>
internal sealed record FirstStep(Cause Cause, string Text)
{
    public RemediationAction Action { get; init; } = Cause.Action;

    public RemediationTarget Target { get; init; } = Cause.Target;

    /// <summary>The endpoint to act on, or null if the step concerns the whole cluster.</summary>
    public string? Endpoint { get; private init; }

    /// <summary>The name of the endpoint's member, or empty if it is unknown or not unique.</summary>
    public string Member { get; private init; } = "";

    public string Node { get; private init; } = "";

    /// <summary>The shell command with which <see cref="Text"/> ends, or null. Views must not wrap it.</summary>
    public string? Command { get; private init; }

    /// <summary>The runbook to which <see cref="Text"/> refers, or null if it refers to none.</summary>
    public string? Runbook { get; private init; }

    /// <summary>For a step that is repeated on each member, the endpoints in order, with the leader last.</summary>
    public IReadOnlyList<string> EndpointOrder { get; private init; } = [];

    /// <param name="state">The cluster state that produced the finding.</param>
    /// <param name="gate">The gate's decision for this evaluation. If null, every disruptive step is denied.</param>
    /// <param name="largestChange">The signal that rose most when the problem began, or null.</param>
    public static FirstStep? FromFinding(Finding finding, ClusterState state, GateDecision? gate = null, Signal? largestChange = null)
    {
        if (finding.Cause is not { } cause)
        {
            return null;
        }

        var endpoint = state.FindEndpoint(finding.Endpoint);
        var correctsAddress = cause is { IsExporterSide: true, Target: RemediationTarget.Configuration };
        if (correctsAddress && endpoint?.Probes.Source == EndpointSource.Discovered)
        {
            // The address is not in the configuration, so there is nothing to correct there.
            cause = cause with { Action = RemediationAction.Investigate, Target = RemediationTarget.None };
            finding = finding with { StepTemplate = RunbookSteps.ForAlert(AlertCatalog.EndpointDown.Name).GetText(["discovered"]) };
        }

        var step = new FirstStep(cause, Text: "")
        {
            Endpoint = endpoint?.Label,
            Member = endpoint is null ? "" : DisplayFormat.GetUniqueMemberName(endpoint.Probes, state.View),
            Node = endpoint is null ? "" : GetNodeName(endpoint.Probes, state.View),
            EndpointOrder = cause.Target == RemediationTarget.DatabaseSpace ? GetEndpointsLeaderLast(state) : [],
        };

        var denial = gate is null && cause.IsDisruptive ? GateDenial.Unconfirmed : gate?.FindDenial(finding);
        if (denial is { } reason)
        {
            var readOnlyStep = step with { Action = RemediationAction.Investigate, Target = RemediationTarget.None };
            return readOnlyStep.WithText(DescribeDeniedStep(cause, reason, hasPeers: state.View.MemberList is not [_]), state);
        }

        if (OldDataGuard.FindSafeStep(cause, endpoint, state, gate?.Memory.LargerMembership) is var (action, template))
        {
            var target = action == cause.Action ? cause.Target : RemediationTarget.None;
            return step.WithText(template, state) with { Action = action, Target = target, Runbook = AlertCatalog.DataRolledBack.Name };
        }

        return step.WithText(SelectTemplate(finding, state, largestChange), state) with { Runbook = cause.StepRunbook };
    }

    /// <summary>
    /// Returns the host of the endpoint. A loopback address is meaningless on another machine, so it is replaced with the host of the
    /// member's peer URL or, failing that, the configured endpoint name.
    /// </summary>
    public static string GetNodeName(EndpointSnapshot endpoint, ClusterView view)
    {
        if (!endpoint.Address.IsLoopback)
        {
            return endpoint.Address.Host;
        }

        var member = view.FindMember(endpoint)?.Id;
        var peer =
            view.MemberList?.FirstOrDefault(m => m.Id == member)?.PeerUrls.FirstOrDefault(url => !EndpointAddress.IsLoopbackUrl(url));
        if (Uri.TryCreate(peer, UriKind.Absolute, out var url))
        {
            return url.Host.Trim('[', ']');
        }

        return endpoint.Address.Name ?? endpoint.Address.Host;
    }

    /// <summary>
    /// Every cause has a step in <c>first_steps</c>, which the runbook also shows. That text must hold without any measurements, so the
    /// diagnosis prefers a step that uses them.
    /// </summary>
    private static string SelectTemplate(Finding finding, ClusterState state, Signal? largestChange)
    {
        // The check that found the cause wrote this one, as SlowDiskStep does for a slow disk.
        if (finding.StepTemplate is { } fromEvidence)
        {
            return fromEvidence;
        }

        // Without a determined cause, the measurements can still say where to start.
        return UndeterminedStep.Find(finding, state, largestChange) ?? finding.Cause!.StepTemplate;
    }

    /// <summary>Returns this step with the template as its text, and the placeholders filled in.</summary>
    private FirstStep WithText(string template, ClusterState state)
    {
        var command = template.EndsWith("{command}", StringComparison.Ordinal) ? PermissionGrant.FormatCommand(state.Access) : null;
        return this with { Text = RunbookSteps.FillPlaceholders(template, ResolvePlaceholder), Command = command };

        string ResolvePlaceholder(string name) => name switch
        {
            "cluster" => state.Probes.Name,
            "permission" => PermissionGrant.Describe(state.Access),
            "command" => command!,
            "member" when LatentCauses.IsNeverStarted(Cause) => FormatMembersThatNeverStarted(state.View),
            _ when Endpoint is null => $"that {name}",
            "member" when Member.Length > 0 => Member,
            "node" => Node,
            _ => Endpoint,
        };
    }

    /// <summary>A member has no name until it starts.</summary>
    private static string FormatMembersThatNeverStarted(ClusterView view) => DisplayFormat.JoinNames(
        [.. view.MemberList!.Where(m => m.NeverStarted).Select(m => m.PeerUrls is [var url, ..] ? url : EtcdId.Format(m.Id))]);

    /// <summary>
    /// Returns the step that replaces a denied disruptive one. An API server that uses only the stalled member fails whether or not that
    /// member is stopped, and moving its clients helps as long as the rest of the cluster works and has the same data.
    /// </summary>
    private static string DescribeDeniedStep(Cause cause, GateDenial denial, bool hasPeers)
    {
        if (cause.StartsMember)
        {
            return "Do not start any member yet: the members' data may differ. "
                + "Back up every data directory first, as the runbook EtcdConsistencyViolation describes.";
        }

        var canMoveClients = cause.Action == RemediationAction.Stop
            && denial is GateDenial.Unconfirmed or GateDenial.NeededForQuorum or GateDenial.AnotherMember;
        var reason = !hasPeers && denial == GateDenial.NoQuorum ? "Leave the member running: it is the only one." : DescribeDenial(denial);
        return $"{GetInvestigation(cause, hasPeers)} {reason}"
            + (canMoveClients ? " On kubeadm, set the --etcd-servers of its API server to the other members." : "");
    }

    private static string GetInvestigation(Cause cause, bool hasPeers) => cause.Action switch
    {
        RemediationAction.Replace => "Compare the data of member {member} with the others: run etcdctl endpoint hashkv --rev.",
        RemediationAction.Restart => "Check the process state and the log output of member {member} on node {node}.",
        _ => "Check the disk of node {node} (iostat -x, dmesg), and the log output of member {member}"
            + (hasPeers ? " for peer errors." : "."),
    };

    private static string DescribeDenial(GateDenial denial) => denial switch
    {
        GateDenial.ExpiredCertificate => "Leave the member running: an expired certificate may explain the problem.",
        GateDenial.SplitBrain => "Leave the member running: a split brain may explain the problem.",
        GateDenial.DataAtRisk => "Leave the member running: the members' data may differ.",
        GateDenial.NoQuorum => "Leave the member running: the cluster has likely lost quorum.",
        GateDenial.NeededForQuorum => "Leave the member running: the cluster may need it for quorum.",
        GateDenial.AnotherMember => "Leave the member running: a step for another member is pending or was just taken.",
        _ => "Leave the member running until repeated probes confirm the cause.",
    };

    private static IReadOnlyList<string> GetEndpointsLeaderLast(ClusterState state) =>
    [
        .. state.Endpoints.Select(e => (e.Label, Member: e.Metadata?.MemberId))
            .Where(e => e.Member is not null).OrderBy(e => e.Member == state.View.Leader?.MemberId)
            .DistinctBy(e => e.Member).Select(e => e.Label),
    ];
}
