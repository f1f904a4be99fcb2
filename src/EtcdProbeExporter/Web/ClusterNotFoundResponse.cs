using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Web;

/// <summary>The response to a request for a cluster that this exporter does not probe.</summary>
internal static class ClusterNotFoundResponse
{
    /// <summary>Responds with 404. If the cluster's name is assigned to another shard, the body names that shard.</summary>
    public static Task SendAsync(HttpContext context, ShardConfiguration shard, string? cluster) => HttpResponseExtensions.SendAsync(
        context,
        StatusCodes.Status404NotFound,
        shard.DescribeOtherOwner(cluster) is { } owner ? $"cluster not found; {owner}\n" : "cluster not found\n");
}
