using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics.Checks.Releases;

namespace EtcdProbeExporter.Upgrade;

/// <summary>A single upgrade, either to the next minor version or to a later patch release of the current one.</summary>
/// <param name="From">The oldest minor version that any member runs.</param>
/// <param name="To">The minor version of the release to install.</param>
/// <param name="ReleaseToInstall">The release to install: the requested one, or the earliest recommended one.</param>
internal sealed record UpgradeStep(Version From, Version To, Version ReleaseToInstall)
{
    public bool IsNewMinor => To > From;

    public static UpgradeStep Create(RunningReleases running, Version target)
    {
        var last = UpgradeTarget.ToMinorVersion(target);
        var from = GetCurrentMinorVersion(running, last);
        var to = UpgradeTarget.SupportedVersions.FirstOrDefault(minor => minor > from && minor <= last) ?? last;
        var hasPatchNumber = target.Build >= 0;
        return new UpgradeStep(from, to, to == last && hasPatchNumber ? target : EtcdReleaseNotes.GetRecommendedRelease(to));
    }

    private static Version GetCurrentMinorVersion(RunningReleases running, Version targetMinor)
    {
        if (running.Members.Count > 0)
        {
            return UpgradeTarget.ToMinorVersion(running.Lowest);
        }

        // If no member reports its version, assume the one before the target.
        return UpgradeTarget.SupportedVersions.LastOrDefault(minor => minor < targetMinor) ?? targetMinor;
    }
}
