using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using EtcdProbeExporter.Tests.Etcd.Connection;

namespace EtcdProbeExporter.Campaign.Clusters;

/// <summary>The certificates and passwords of one cluster, for its members, the exporter and the independent client.</summary>
internal sealed class Identity : IDisposable
{
    public const string RootPassword = "root";

    private const string User = "prober";

    private readonly TestCertificates? _authority;
    private readonly X509Certificate2? _own;
    private readonly X509Certificate2? _trusted;
    private readonly string[] _ownFiles = [];
    private readonly string _certFile = "";
    private readonly string _keyFile = "";
    private readonly string _passwordFile;
    private readonly List<(Site Site, string CertFile, string KeyFile)> _servers = [];
    private int _signed;

    /// <summary>Creates the password file and, for TLS, the certificates.</summary>
    /// <param name="security">How the cluster authenticates clients.</param>
    /// <param name="hasIssuingCa">Whether to sign with an intermediate CA and distribute only that CA's certificate.</param>
    public Identity(Security security, bool hasIssuingCa)
    {
        Security = security;
        _passwordFile = Path.GetTempFileName();
        File.WriteAllText(_passwordFile, Password + "\n");
        if (security == Security.Tls)
        {
            _authority = new TestCertificates(hasIssuingCa);
            _trusted = _authority.Root;
            var own = _authority.Sign("operator");
            (_own, _ownFiles) = (own.Certificate, ["--cacert", _authority.CaFile, "--cert", own.CertFile, "--key", own.KeyFile]);
            (_certFile, _keyFile) = (Path.Combine(_authority.Folder, "exporter.crt"), Path.Combine(_authority.Folder, "exporter.key"));
            RotateCertificate();
        }
    }

    public Security Security { get; }

    public string Scheme => Security == Security.Tls ? "https" : "http";

    /// <summary>The password of the exporter's user.</summary>
    public string Password { get; private set; } = "first";

    /// <summary>Whether the cluster currently requires authentication.</summary>
    public bool AuthIsOn { get; set; }

    /// <summary>The arguments that etcdctl needs to authenticate.</summary>
    public IReadOnlyList<string> Etcdctl => AuthIsOn ? ["--user", "root:" + RootPassword] : _ownFiles;

    /// <summary>The tls or auth section of the exporter's configuration.</summary>
    public string Yaml => Security switch
    {
        Security.Tls => $"tls: {{ ca_file: {_authority!.CaFile}, cert_file: {_certFile}, key_file: {_keyFile} }}",
        _ when AuthIsOn => $"auth: {{ username: {User}, password_file: {_passwordFile} }}",
        _ => "",
    };

    public IReadOnlyList<string> ServerArguments(Site site)
    {
        if (_authority is null)
        {
            return [];
        }

        var server = _authority.Sign($"server{++_signed}", site.Host);
        _servers.Add((site, server.CertFile, server.KeyFile));
        return ["--cert-file", server.CertFile, "--key-file", server.KeyFile, "--trusted-ca-file", _authority.CaFile, "--client-cert-auth"];
    }

    public SocketsHttpHandler NewHandler()
    {
        var handler = new SocketsHttpHandler { UseProxy = false };
        if (_own is not null)
        {
            var policy = new X509ChainPolicy
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
            };
            policy.CustomTrustStore.Add(_trusted!);
            policy.ExtraStore.Add(X509CertificateLoader.LoadCertificateFromFile(_authority!.CaFile));
            handler.SslOptions = new SslClientAuthenticationOptions { CertificateChainPolicy = policy, ClientCertificates = [_own] };
        }

        return handler;
    }

    /// <summary>
    /// Overwrites the exporter's certificate and key. The certificate is written first, as tools that update one file at a time do.
    /// </summary>
    /// <param name="end">The expiration time of the new certificate, or null for the default.</param>
    public void RotateCertificate(DateTimeOffset? end = null)
    {
        var next = _authority!.Sign($"exporter{++_signed}", notAfter: end);
        File.Copy(next.CertFile, _certFile, overwrite: true);
        File.Copy(next.KeyFile, _keyFile, overwrite: true);
    }

    /// <summary>Overwrites the members' server certificates and keys. etcd loads them on the next connection.</summary>
    /// <param name="only">The member to update, or null for all members.</param>
    /// <param name="end">The expiration time of the new certificates, or null for the default.</param>
    public void RotateServerCertificates(Site? only = null, DateTimeOffset? end = null)
    {
        foreach (var (site, certFile, keyFile) in _servers.Where(s => only is null || IsOf(s.Site, only)))
        {
            var next = _authority!.Sign($"server{++_signed}", site.Host, end);
            File.Move(next.CertFile, certFile, overwrite: true);
            File.Move(next.KeyFile, keyFile, overwrite: true);
        }
    }

    private static bool IsOf(Site one, Site other) => (one.Host, one.ClientPort) == (other.Host, other.ClientPort);

    public IReadOnlyList<string[]> AuthCommands =>
    [
        ["user", "add", "root:" + RootPassword], ["role", "add", "root"], ["user", "grant-role", "root", "root"],
        ["role", "add", "probe"], ["role", "grant-permission", "probe", "--prefix=true", "readwrite", "/etcd-probe/"],
        ["user", "add", $"{User}:{Password}"], ["user", "grant-role", User, "probe"], ["auth", "enable"],
    ];

    /// <summary>Changes the exporter's password in etcd. Returns an action that writes the new password to the exporter's file.</summary>
    public async Task<Action> RotatePasswordAsync(Cluster cluster)
    {
        Password = $"password{++_signed}";
        await cluster.EtcdctlAsync(["user", "passwd", User, "--interactive=false"], cluster.Members[0], Password);
        return () => File.WriteAllText(_passwordFile, Password + "\n");
    }

    public void Dispose()
    {
        _own?.Dispose();
        _authority?.Dispose();
        File.Delete(_passwordFile);
    }
}
