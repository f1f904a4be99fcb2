using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Monitoring;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics.Checks.Membership;

/// <summary>Compares the endpoints with the member list.</summary>
internal static class MembershipFindings
{
    private const int MaxListedNames = 12;

    /// <summary>A member that has split off has its own finding, and no step here may add it.</summary>
    public static IEnumerable<Finding> CheckMembership(ClusterState state)
    {
        var view = state.View;
        var mismatch = view.Mismatch;

        // Discovery removes its own outdated and duplicate endpoints.
        var configured = state.Endpoints
            .Where(e => e.Probes.Source == EndpointSource.Configured && view.FindSplitMember(e.Probes) is null)
            .Select(e => e.Label);
        foreach (var endpoint in mismatch.NotInMemberList.Intersect(configured))
        {
            yield return Finding.Create(MembershipCauses.NotInMemberList, null,
                $"{endpoint} points to a member that is not in the member list", "the member was removed or belongs to another cluster");
        }

        foreach (var member in view.MemberList?.Where(m => m.NeverStarted) ?? [])
        {
            var role = member.IsLearner ? "learner" : "member";

            // The member has no name until it starts, so only its peer URL tells an operator which node it is.
            yield return Finding.Create(
                member.IsLearner ? MembershipCauses.LearnerNeverStarted : MembershipCauses.NeverStarted, null,
                $"{role} {MemberNames.Format(member.Id, view.MemberList)} was added but has never started",
                member.PeerUrls.Count > 0 ? $"peer URL {string.Join(", ", member.PeerUrls)}" : "");
        }

        foreach (var endpoint in mismatch.LearnerDisagrees)
        {
            yield return Finding.Create(MembershipCauses.LearnerStatusMismatch, null,
                $"the member at {endpoint} and the member list disagree on whether it is a learner");
        }

        foreach (var endpoint in mismatch.DuplicateMember.Intersect(configured))
        {
            yield return Finding.Create(
                MembershipCauses.DuplicateMember, null, $"{endpoint} points to the same member as another endpoint");
        }

        if (view.DistinctMemberListCount > 1 && !state.IsMembershipChanging)
        {
            yield return Finding.Create(MembershipCauses.MemberListsDiffer, null,
                $"members disagree on the cluster membership: they report {view.DistinctMemberListCount} different member lists");
        }
    }

    // The endpoints of a one-off check are the user's choice, and no alert sees them.
    public static IEnumerable<Finding> CheckUnprobed(ClusterState state)
    {
        var mismatch = state.View.Mismatch;

        // The endpoint of a member that has split off is probed, although it no longer counts for this cluster.
        var splitOff = state.View.Voters?.Where(voter => state.View.IsSplitOff(voter.Member)).Select(voter => voter.DisplayName);
        var notProbed = mismatch.NotProbed.Except(splitOff ?? []).ToList();
        if (state.DiscoveryProblem is { } problem)
        {
            List<string> names = [.. notProbed, .. mismatch.LearnerNotProbed];
            var note = names.Count > 0
                ? Create($"discovery cannot probe every member (not probed: {FormatNames(names)})")
                : Finding.CreateNote(AlertCatalog.MemberListMismatch, null, "discovery cannot probe every member");
            yield return note with { Evidence = problem, NoticeAdvice = "List each member's own address as an endpoint of the exporter." };
            yield break;
        }

        if (notProbed.Count > 0)
        {
            yield return Create($"members that are in the member list but are not probed: {FormatNames(notProbed)}");
        }

        if (mismatch.LearnerNotProbed.Count > 0)
        {
            yield return Create($"learners that are not probed: {FormatNames(mismatch.LearnerNotProbed)}");
        }

        Finding Create(string text) =>
            Finding.CreateNote(AlertCatalog.MemberListMismatch, null, text) with { AlertsIfLasting = !state.IsSingleCheck };
    }

    public static IEnumerable<Finding> CheckDiscoveryLimit(ClusterState state)
    {
        if (state.MembersOverDiscoveryLimit > 0)
        {
            yield return Finding.Create(
                MembershipCauses.MemberListsDiffer, null,
                $"the member list exceeds the discovery limit: {MemberDiscovery.MaxDiscoveredEndpoints} discovered members are probed and {state.MembersOverDiscoveryLimit} are not");
        }
    }

    /// <summary>Whether discovery is about to remove the endpoint, because no member advertises it anymore.</summary>
    public static bool IsLeaving(EndpointSnapshot endpoint, ClusterView view) =>
        endpoint.Source == EndpointSource.Discovered && view.Mismatch.NotInMemberList.Contains(endpoint.Address.Label)
        && !ClusterMember.IsOwnAddress(endpoint.Address.Authority, view.MemberList);

    // These are not problems, but the kind of an endpoint limits what can be reported about it.
    public static IEnumerable<Finding> CheckKind(EndpointHealth endpoint, ClusterState state)
    {
        if (endpoint.Probes.Kind is { } kind && kind.Describe() is { Length: > 0 } explanation)
        {
            yield return Finding.CreateNote(
                AlertCatalog.MemberListMismatch, endpoint.Label,
                $"{DisplayFormat.FormatEndpoint(endpoint.Probes, state.View)} {explanation}");
        }

        foreach (var missing in endpoint.Probes.Unsupported)
        {
            yield return Finding.CreateNote(
                AlertCatalog.MemberListMismatch, endpoint.Label,
                $"{DisplayFormat.FormatEndpoint(endpoint.Probes, state.View)} {missing.Describe()}");
        }

        if (LoopbackWarning.Find(endpoint.Probes, state.View) is { } warning)
        {
            yield return Finding.CreateNote(AlertCatalog.MemberListMismatch, endpoint.Label, $"{endpoint.Label} is {warning}");
        }
    }

    public static string DescribeLearnerLag(EndpointSnapshot probes, ClusterView view)
    {
        if (probes.Status is not { } learner || view.Members.Count == 0)
        {
            return "";
        }

        var maxAppliedIndex = view.Members.Max(m => m.Status.RaftAppliedIndex);
        return maxAppliedIndex > learner.RaftAppliedIndex
            ? $", {maxAppliedIndex - learner.RaftAppliedIndex} entries behind" : " and has caught up";
    }

    // The list is truncated so that a long member list still fits on a line of the status page.
    private static string FormatNames(IReadOnlyList<string> names) => DisplayFormat.JoinFirst(names, MaxListedNames);
}
