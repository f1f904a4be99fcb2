using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;
using Microsoft.Extensions.Logging.Abstractions;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// Holds the TLS credentials and password of one cluster and reloads them from their files. While a secret is being rotated, files can be
/// missing, empty, partially written or mismatched. The previous credentials then stay in effect, and the problem is logged once and listed
/// in <see cref="Objections"/> until it is fixed. This class is thread-safe and does not throw.
/// </summary>
internal sealed partial class ClusterCredentials
{
    private readonly ClusterConfiguration _cluster;
    private readonly Lock _lock = new();
    private ILogger _logger = NullLogger.Instance; // The initial load is not logged as a change.
    private volatile TlsCredentials? _tls;
    private volatile string? _tlsObjection;
    private volatile string? _passwordObjection;
    private volatile int _version;
    private string? _password;

    private ClusterCredentials(ClusterConfiguration cluster) => _cluster = cluster;

    /// <summary>Increases whenever the credentials change. A connection opened with an older version should be replaced.</summary>
    public int Version => _version;

    /// <summary>
    /// The TLS credentials for new connections. Replaced credentials are not disposed, because open connections may still use them.
    /// </summary>
    public TlsCredentials Tls => _tls!;

    /// <summary>
    /// The reasons why credential files are currently unusable, or an empty list if all are valid. The messages contain no secrets.
    /// </summary>
    public IReadOnlyList<string> Objections => [.. new[] { _tlsObjection, _passwordObjection }.OfType<string>()];

    /// <summary>
    /// Loads the files for the first time. Every file must be valid, because there are no previous credentials to fall back on.
    /// </summary>
    public static (ClusterCredentials? Credentials, string? Objection) Open(ClusterConfiguration cluster, ILogger logger)
    {
        var credentials = new ClusterCredentials(cluster);
        credentials.Refresh();
        (credentials._logger, credentials._version) = (logger, 0);
        return credentials.Objections is [var objection, ..] ? (null, objection) : (credentials, null);
    }

    /// <summary>Reloads the files and applies those that are valid.</summary>
    public void Refresh()
    {
        lock (_lock)
        {
            _tlsObjection = Noted(_tlsObjection, RenewTls(_cluster.Tls));
            Password();
        }
    }

    /// <summary>Rereads the password file and returns the last valid password. Call this method for each authentication.</summary>
    public string Password()
    {
        lock (_lock)
        {
            _passwordObjection = Noted(_passwordObjection, _cluster.Auth?.PasswordFile is { } path ? RenewPassword(path) : null);
            return _password ?? _cluster.Auth?.Password ?? "";
        }
    }

    /// <summary>Reloads the TLS files. Returns an error message, or null if their contents are now in effect.</summary>
    private string? RenewTls(TlsConfiguration tls)
    {
        string? objection = null;
        var material = new TlsMaterial
        {
            Ca = Read("ca_file", tls.CaFile, ref objection),
            Certificate = Read("cert_file", tls.CertFile, ref objection),
            Key = Read("key_file", tls.KeyFile, ref objection),
            ServerName = tls.ServerName,
            InsecureSkipVerify = tls.InsecureSkipVerify,
        };
        if (objection is not null || material == _tls?.Material)
        {
            return objection;
        }

        (var renewed, objection) = TlsCredentials.Create(material);
        if (renewed is not null)
        {
            (_tls, _version) = (renewed, _version + 1);
            Log.Renewed(_logger, _cluster.Name);
        }

        return objection;
    }

    private string? RenewPassword(string path)
    {
        string? unreadable = null;
        var (password, wrong) = Read("password_file", path, ref unreadable) is { } file ? AuthConfiguration.PasswordIn(file.Text) : default;
        if (password is not null && password != _password)
        {
            (_password, _version) = (password, _version + 1);
            Log.PasswordRenewed(_logger, _cluster.Name);
        }

        return wrong is null ? unreadable : $"password_file {path}: {wrong}";
    }

    /// <param name="objection">Receives the error for the first file that cannot be read.</param>
    private static PemFile? Read(string setting, string? path, ref string? objection)
    {
        try
        {
            return path is null ? null : new PemFile(path, RegularFile.ReadAllText(path));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            objection ??= $"{setting} {path}: {RegularFile.Objection(e)}";
            return null;
        }
    }

    private string? Noted(string? known, string? objection)
    {
        if (objection is null && known is not null)
        {
            Log.Mended(_logger, _cluster.Name);
        }
        else if (objection is not null && objection != known)
        {
            Log.Unusable(_logger, _cluster.Name, objection);
        }

        return objection;
    }

    private static partial class Log
    {
        [LoggerMessage(130, LogLevel.Warning, "credential reload failed; keeping the previous credentials")]
        public static partial void Unusable(ILogger logger, string cluster, string objection);

        [LoggerMessage(131, LogLevel.Information, "credential files are valid again")]
        public static partial void Mended(ILogger logger, string cluster);

        [LoggerMessage(132, LogLevel.Information, "TLS files changed; replacing connections")]
        public static partial void Renewed(ILogger logger, string cluster);

        [LoggerMessage(133, LogLevel.Information, "password file changed; using it for the next authentication")]
        public static partial void PasswordRenewed(ILogger logger, string cluster);
    }
}
