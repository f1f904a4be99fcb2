using System.Net;
using Microsoft.AspNetCore.Connections;

namespace EtcdProbeExporter.Web;

/// <summary>
/// A connection feature that limits a connection to the liveness and readiness routes. It is set on local connections that lack the
/// required client certificate, because a container health check has no certificate.
/// </summary>
internal sealed class HealthCheckOnlyFeature
{
    private static readonly HealthCheckOnlyFeature Instance = new();

    /// <summary>Sets the feature on a local connection. Returns false for a remote connection, which must be rejected.</summary>
    public static bool TrySet(ConnectionContext connection)
    {
        if (connection is not { RemoteEndPoint: IPEndPoint remote, LocalEndPoint: IPEndPoint local }
            || !remote.Address.Equals(local.Address))
        {
            return false;
        }

        connection.Features.Set(Instance);
        return true;
    }
}
