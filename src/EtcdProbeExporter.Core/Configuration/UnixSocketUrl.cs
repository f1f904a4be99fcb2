using System.Text;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Configuration;

/// <summary>Parses Unix socket endpoints as etcdctl does (etcd client/v3/internal/endpoint/endpoint.go: translateEndpoint).</summary>
internal static partial class UnixSocketUrl
{
    private const int MaxPathSize = 107; // sun_path has 108 bytes, including the terminator (unix(7)).

    /// <summary>
    /// Parses <c>unix://PATH</c>, <c>unix:PATH</c> and their <c>unixs</c> forms. Returns null for any other text. The TLS server name is
    /// the file name without a <c>:port</c> suffix, or localhost if that is not a valid host name.
    /// </summary>
    public static (UnixSocketAddress Socket, bool RequiresTls)? Parse(string text)
    {
        if (SchemeRegex().Match(text) is not { Success: true } scheme)
        {
            return null;
        }

        var path = text[scheme.Length..];
        var serverName = HostName.Normalize(path.Split('/')[^1].Split(':')[0]) ?? "localhost";
        return (new UnixSocketAddress(path, serverName), scheme.Groups["tls"].Success);
    }

    /// <summary>Returns why a socket path is invalid, or null. The message never includes the path, which may contain a password.</summary>
    public static string? Validate(string path) => path switch
    {
        "" or [.., '/'] => "expected the path of a socket, as in unix:///run/etcd.sock",
        _ when path.Split('/')[0].LastIndexOf('@') > 0 => EndpointAddress.CredentialsError,
        _ when path.Any(c => char.IsWhiteSpace(c) || char.IsControl(c)) => EndpointAddress.WhitespaceError,
        _ when Encoding.UTF8.GetByteCount(path) > MaxPathSize => $"the path of a socket must not be longer than {MaxPathSize} bytes",
        _ => null,
    };

    /// <summary>Matches the scheme. <c>unix:2379</c> is excluded, because it is a host named unix with a port.</summary>
    [GeneratedRegex(@"\A(?i:unix(?<tls>s)?):(?![0-9]+/?\z)(//)?", RegexOptions.CultureInvariant)]
    private static partial Regex SchemeRegex();
}
