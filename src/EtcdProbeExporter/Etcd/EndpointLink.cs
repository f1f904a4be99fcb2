using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// One connection to one endpoint with everything that belongs to it: credentials as they were when it was made, the auth token, and how
/// many calls use it. Closed when it is retired and its last call has ended; a call that comes after that fails as on any lost connection.
/// </summary>
internal sealed class EndpointLink : IDisposable
{
    private readonly CancellationTokenSource _retired = new();
    private int _uses = 1; // the owner's own use, given back by Retire

    /// <summary>Opens no connection yet.</summary>
    public EndpointLink(
        EndpointAddress address, ClusterContext cluster, Action<ConnectAttempt> onConnectAttempt, bool takesLargeAnswers = false)
    {
        CredentialsVersion = cluster.Credentials.Version; // before the credentials: if they change in between, the link counts as old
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

    /// <summary>Which <see cref="ClusterCredentials.Version"/> it was opened with.</summary>
    public int CredentialsVersion { get; }

    /// <summary>Our own; null when none is used.</summary>
    public ShownCertificate? Certificate { get; }

    /// <summary>Cancelled when the link is replaced: what would run on it without end moves to its successor.</summary>
    public CancellationToken Retired { get; }

    /// <summary>The owner's last word: the link goes when the calls that use it have ended.</summary>
    public void Retire()
    {
        _retired.Cancel();
        Dispose();
    }

    /// <summary>Keeps the link alive until <see cref="Dispose"/>. False: it is retired and already gone.</summary>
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

    /// <summary>Ends one use. Of a link that is gone it means nothing.</summary>
    public void Dispose()
    {
        if (Interlocked.Decrement(ref _uses) == 0)
        {
            Connection.Dispose();
            _retired.Dispose();
        }
    }
}
