using EtcdProbeExporter.Harness.Network;

namespace EtcdProbeExporter.FaultInjection.Clusters;

/// <summary>Peer certificates from a CA that no client trusts. They expire within a day unless they are renewed.</summary>
internal sealed class PeerCertificates : IDisposable
{
    private readonly TestCertificates _authority = new();
    private readonly List<(string Host, string CertFile, string KeyFile)> _pairs = [];
    private int _sequence;

    public bool AreRenewed { get; private set; }

    public IReadOnlyList<string> CreateArguments(string name, MemberNode node)
    {
        var pair = _authority.Sign(name, node.Host, DateTimeOffset.UtcNow.AddHours(20));
        pair.Certificate.Dispose();
        _pairs.Add((node.Host, pair.CertFile, pair.KeyFile));
        return
        [
            "--peer-cert-file", pair.CertFile, "--peer-key-file", pair.KeyFile, "--peer-trusted-ca-file", _authority.CaFile,
            "--peer-client-cert-auth",
        ];
    }

    /// <summary>Overwrites each certificate and key with a new pair.</summary>
    public void Renew()
    {
        Reissue(expiresAt: null);
        AreRenewed = true;
    }

    /// <summary>Overwrites each certificate with an expired one. Open peer connections are unaffected.</summary>
    public void Expire() => Reissue(DateTimeOffset.UtcNow.AddMinutes(-5));

    public void Dispose() => _authority.Dispose();

    private void Reissue(DateTimeOffset? expiresAt)
    {
        foreach (var (host, certFile, keyFile) in _pairs)
        {
            var next = _authority.Sign($"reissued{++_sequence}", host, expiresAt);
            next.Certificate.Dispose();
            File.Move(next.CertFile, certFile, overwrite: true);
            File.Move(next.KeyFile, keyFile, overwrite: true);
        }
    }
}
