using System.Text.RegularExpressions;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Cli.CheckData;

/// <summary>
/// Reads <c>/version</c>, which both ports serve without a quorum or a login. An emptied cluster has the cluster version 3.0 until its
/// leader has reached every member (etcd server/etcdserver/version/monitor.go), so it does not look like one that is being upgraded.
/// </summary>
internal static partial class UpgradeState
{
    /// <summary>Returns whether the member runs etcd 3.6 in a cluster that is still at 3.5.</summary>
    public static async Task<bool> IsUpgradingAsync(
        EndpointAddress address, TlsCredentials credentials, TimeSpan timeout, CancellationToken cancellationToken)
    {
        using var http = PeerPort.CreateClient(address, credentials, timeout);
        try
        {
            return MixedVersions().IsMatch(await http.GetStringAsync(new Uri(address.Uri, "version"), cancellationToken));
        }
        catch (Exception e) when (e is HttpRequestException or IOException or OperationCanceledException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return false; // Without a response, the member's list counts as complete.
        }
    }

    [GeneratedRegex(@"""etcdserver"":""3\.6\.[^""]*"",""etcdcluster"":""3\.5\.")]
    private static partial Regex MixedVersions();
}
