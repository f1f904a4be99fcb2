using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Checks.Releases;

/// <summary>Reports mixed etcd versions, and releases with known bugs.</summary>
internal static class ReleaseFindings
{
    public static readonly Cause DataLossBug = new("loses_data", AlertCatalog.VersionsDiffer, RemediationAction.Investigate)
    {
        RequiredEvidence = "A member runs a release with a known data loss or inconsistency bug.",
        StepTemplate = "Compare the members' data at one revision with etcdctl endpoint hashkv --rev. To reach the fixed release, follow "
            + "{EtcdVersionsDiffer: Mitigation}.",
    };

    public static IEnumerable<Finding> CheckVersions(ClusterState state)
    {
        var view = state.View;
        foreach (var target in view.Members.Select(m => m.Status.DowngradeTarget).OfType<string>().Distinct())
        {
            yield return Finding.CreateNote(AlertCatalog.MemberListMismatch, null, $"a downgrade to etcd {target} is in progress");
        }

        var versions = view.Members.Select(m => m.Status.Version).Distinct().Order(StringComparer.Ordinal).ToList();
        if (versions.Count > 1)
        {
            yield return Finding.CreatePendingNote(
                AlertCatalog.VersionsDiffer, null, $"members run different versions: {string.Join(", ", versions)}");
        }
    }

    // Such releases stay in use for years, and operators get no other warning before data is lost.
    public static IEnumerable<Finding> CheckKnownBugs(ClusterState state)
    {
        if (!state.View.Members.Any(member => EtcdReleaseNotes.MayLoseData(member.Status.Version)))
        {
            yield break; // The common case.
        }

        foreach (var release in RunningReleases.FromState(state).Groups)
        {
            var notes = EtcdReleaseNotes.Find(release.Key, ReleaseNoteKind.DataLoss).OrderBy(note => note.IsRare).ToList();
            if (notes.Count == 0)
            {
                continue;
            }

            var summary = $"{RunningReleases.FormatGroup(release)}, which has known data loss or inconsistency bugs";
            var evidence = $"{string.Join("; ", notes.Select(note => note.Description))}. Fixed in {notes.Max(note => note.FixedIn)}";
            yield return notes.TrueForAll(note => note.IsRare)
                ? Finding.CreateNote(AlertCatalog.VersionsDiffer, null, summary) with { Evidence = evidence }
                : Finding.Create(DataLossBug, null, summary, evidence);
        }
    }
}
