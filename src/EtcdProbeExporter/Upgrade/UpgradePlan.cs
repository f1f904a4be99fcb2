using EtcdProbeExporter.Diagnostics.Model;

namespace EtcdProbeExporter.Upgrade;

/// <summary>The result of checking whether a cluster is ready for an etcd upgrade.</summary>
/// <param name="Advice">The blockers and notes.</param>
internal sealed record UpgradePlan(Version Target, IReadOnlyList<UpgradeAdvice> Advice)
{
    /// <summary>
    /// The release to install in the next step. Unless it was requested explicitly, a later patch release is also suitable.
    /// </summary>
    public required Version ReleaseToInstall { get; init; }

    /// <summary>The members to upgrade, in order, with the leader last.</summary>
    public required IReadOnlyList<string> MemberOrder { get; init; }

    /// <summary>The URL of etcd's documentation for this step.</summary>
    public required string GuideUrl { get; init; }

    public IReadOnlyList<UpgradeAdvice> Blockers => [.. Advice.Where(advice => advice.IsBlocker)];

    public bool IsReady => Blockers.Count == 0;

    /// <summary>A summary of the result. The exporter cannot see who manages etcd, so it covers both cases.</summary>
    public string Summary
    {
        get
        {
            if (!IsReady)
            {
                var blockers = Blockers.Count == 1 ? "1 blocker" : $"{Blockers.Count} blockers";
                return $"Do not upgrade to etcd {Target} yet. Resolve {blockers} first.";
            }

            var order = MemberOrder.Count > 1
                ? " in that order, with the leader last. Wait for each member to become healthy before you continue."
                : ".";
            return $"The cluster is ready to upgrade to etcd {ReleaseText}. Save a snapshot first. "
                + "If an operator or a Kubernetes distribution manages etcd, upgrade only through it. "
                + $"Otherwise, upgrade {DisplayFormat.JoinNames(MemberOrder)}{order}";
        }
    }

    private string ReleaseText => Target == ReleaseToInstall ? $"{Target}" : $"{Target} (use {ReleaseToInstall} or later)";
}
