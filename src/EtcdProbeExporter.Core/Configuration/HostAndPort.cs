using System.Globalization;
using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Configuration;

/// <summary>
/// Parses a host and an optional port. Any host may be in brackets, so that a manifest with https://[$(HOST_IP)]:2379 works on both IPv4
/// and IPv6 nodes.
/// </summary>
internal static partial class HostAndPort
{
    /// <summary>Parses an http:// or https:// URL. Returns null for anything else.</summary>
    public static Uri? ParseHttpUrl(string text) =>
        Uri.TryCreate(BracketedIpv4Regex().Replace(text, "://$1", 1), UriKind.Absolute, out var url)
        && url is { Scheme: "http" or "https", Host.Length: > 0 } ? url : null;

    /// <summary>Parses a host with an optional port. A scheme or path is not allowed.</summary>
    public static (string Host, int Port, string? Error) Parse(string text)
    {
        if (text.StartsWith('['))
        {
            return text[1..].Split(']', 2) is [var inner, var rest]
                && (HostName.NormalizeIpv6(inner) ?? HostName.Normalize(inner)) is { } address
                ? ParsePortSuffix(address, rest)
                : Failure("invalid address in brackets; expected a form such as [::1]:2379");
        }

        var parts = text.Split(':');
        if (parts.Length > 2)
        {
            return ParseUnbracketedIpv6(text);
        }

        if (HostName.Normalize(parts[0]) is not { } host)
        {
            return Failure(parts[0].Length == 0 ? "the host is missing" : "invalid host name or IP address");
        }

        return ParsePortSuffix(host, text[parts[0].Length..]);
    }

    /// <summary>Parses an IPv6 address without brackets. The last group could be a port, so ambiguous input is rejected.</summary>
    private static (string, int, string?) ParseUnbracketedIpv6(string text)
    {
        var colon = text.LastIndexOf(':');
        return (HostName.NormalizeIpv6(text), HostName.NormalizeIpv6(text[..colon]), ParsePort(text[(colon + 1)..])) switch
        {
            (not null, not null, { } port) => Failure(
                $"ambiguous IPv6 address; use [{text[..colon]}]:{port}, or [{text}]:{EndpointAddress.DefaultPort} if it has no port"),
            (string whole, _, _) => ParsePortSuffix(whole, ""),
            (_, { } host, { } port) => (host, port, null),
            _ => Failure("expected host:port, or an IPv6 address in brackets such as [::1]:2379"),
        };
    }

    private static (string, int, string?) ParsePortSuffix(string host, string rest)
    {
        if (rest.Length == 0)
        {
            return (host, EndpointAddress.DefaultPort, null);
        }

        if (rest[0] != ':')
        {
            return Failure("expected a colon between the closing bracket and the port, as in [::1]:2379");
        }

        return ParsePort(rest[1..]) is { } port ? (host, port, null) : Failure("the port must be a number from 1 to 65535");
    }

    private static int? ParsePort(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var port) && port is >= 1 and <= 65535 ? port : null;

    private static (string, int, string?) Failure(string error) => ("", 0, error);

    [GeneratedRegex(@"://\[([0-9]+(?:\.[0-9]+){3})\]")]
    private static partial Regex BracketedIpv4Regex();
}
