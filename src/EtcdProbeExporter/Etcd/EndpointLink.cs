using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// A reference-counted connection to one endpoint, with its auth token and the TLS credentials that were in effect when it was created. It
/// closes once it has been retired and its last call has completed. Later calls fail as they would on any lost connection.
/// </summary>
internal sealed class EndpointLink : IDisposable
{
    private readonly CancellationTokenSource _retired = new();
    private int _uses = 1; // The initial reference belongs to the owner and is released by Retire.

    /// <summary>Creates the client. The network connection is opened on first use.</summary>
    public EndpointLink(
        EndpointAddress address, ClusterContext cluster, Action<ConnectAttempt> onConnectAttempt, bool takesLargeAnswers = false)
    {
        // Read the version first, so that a concurrent change marks this connection as outdated.
        CredentialsVersion = cluster.Credentials.Version;
        var tls = address.IsTls ? cluster.Credentials.Tls : null;
        Certificate = tls?.Certificate;
        Connection = new GrpcConnection(address.Uri, tls, cluster.Probe.ConnectTimeout, onConnectAttempt, cluster.Time)
        {
            TakesLargeAnswers = takesLargeAnswers,
            Lookup = cluster.Lookup,
        };

        var login = cluster.Configuration.Auth is { } auth ? new Login(auth.Username, cluster.Credentials.Password, cluster.Time) : null;
        Client = new EtcdClient(Connection, login, cluster.Time);
        OpenedAt = cluster.Time.Now();
        Retired = _retired.Token;
    }

    public GrpcConnection Connection { get; }

    public EtcdClient Client { get; }

    public TimeSpan OpenedAt { get; }

    /// <summary>The <see cref="ClusterCredentials.Version"/> that this connection was created with.</summary>
    public int CredentialsVersion { get; }

    /// <summary>The client certificate, or null if none is used.</summary>
    public ShownCertificate? Certificate { get; }

    /// <summary>Canceled when this connection is retired, so that long-running streams can move to its replacement.</summary>
    public CancellationToken Retired { get; }

    /// <summary>Releases the owner's reference. The connection closes after its pending calls complete.</summary>
    public void Retire()
    {
        _retired.Cancel();
        Dispose();
    }

    /// <summary>Adds a reference, which <see cref="Dispose"/> releases. Returns false if the connection is already closed.</summary>
    public bool TryUse()
    {
        var uses = Volatile.Read(ref _uses);
        while (uses > 0)
        {
            var seen = Interlocked.CompareExchange(ref _uses, uses + 1, uses);
            if (seen == uses)
            {
                return true;
            }

            uses = seen;
        }

        return false;
    }

    /// <summary>Releases one reference. It has no effect if the connection is already closed.</summary>
    public void Dispose()
    {
        if (Interlocked.Decrement(ref _uses) == 0)
        {
            Connection.Dispose();
            _retired.Dispose();
        }
    }
}
