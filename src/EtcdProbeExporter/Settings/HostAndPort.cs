using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Settings;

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
        return parts.Length > 2 ? ParseUnbracketedIpv6(text)
            : HostName.Normalize(parts[0]) is { } host ? ParsePortSuffix(host, text[parts[0].Length..])
            : Failure(parts[0].Length == 0 ? "the host is missing" : "invalid host name or IP address");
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

    private static (string, int, string?) ParsePortSuffix(string host, string rest) =>
        rest.Length == 0 ? (host, EndpointAddress.DefaultPort, null)
        : rest[0] != ':' ? Failure("expected a colon between the closing bracket and the port, as in [::1]:2379")
        : ParsePort(rest[1..]) is { } port ? (host, port, null)
        : Failure("the port must be a number from 1 to 65535");

    private static int? ParsePort(string text) => ValueParsers.ParseWholeNumber(text) is >= 1 and <= 65535 and var port ? port : null;

    private static (string, int, string?) Failure(string error) => ("", 0, error);

    [GeneratedRegex(@"://\[([0-9]+(?:\.[0-9]+){3})\]")]
    private static partial Regex BracketedIpv4Regex();
}

/// <summary>
/// Normalizes hosts to the form used for DNS, sockets and labels: lowercase, with IDNs in ASCII and IP addresses in canonical form. The
/// Normalize methods return null for invalid input.
/// </summary>
internal static partial class HostName
{
    public static readonly ValueParser<string?> Parser = new("domain", raw =>
        Normalize(raw.Text) is { } name ? (name.TrimEnd('.'), null)
        : (null, raw.IsEmptyFlag ? null : "expected a DNS name such as etcd.example.com"));

    private const int MaxLength = 253;

    public static string FormatForUrl(string host) => host.Contains(':') ? $"[{host}]" : host;

    public static string? NormalizeIpv6(string text) =>
        Ipv6Regex().Match(text).Groups is var parts && IPAddress.TryParse(parts["number"].Value, out var address)
        && address.AddressFamily == AddressFamily.InterNetworkV6
            ? parts["zone"].Success ? $"{address}%{parts["zone"]}" : $"{address}"
            : null;

    /// <summary>Accepts only a full dotted quad. Sockets would interpret 10.1 or 0x7f.1 as an unintended address.</summary>
    public static string? NormalizeIpv4(string text) =>
        !text.Contains(':') && IPAddress.TryParse(text, out var address) && address.ToString() == text ? text : null;

    /// <summary>Normalizes a DNS name. If the last label is numeric, the text must be an IPv4 address.</summary>
    public static string? Normalize(string text)
    {
        try
        {
            // GetAscii is used only for non-ASCII names because it would reject the underscores in container names.
            var name = (text.All(char.IsAscii) ? text : new IdnMapping().GetAscii(text.ToLowerInvariant())).ToLowerInvariant();
            var last = name.TrimEnd('.').Split('.')[^1];
            return name.Length > MaxLength || !DnsNameRegex().IsMatch(name) ? null
                : last.All(char.IsAsciiDigit) || last.StartsWith("0x", StringComparison.Ordinal) ? NormalizeIpv4(name)
                : name;
        }
        catch (ArgumentException)
        {
            return null;
        }
    }

    [GeneratedRegex(@"\A([a-z0-9_-]{1,63}(\.|\z))+\z")]
    private static partial Regex DnsNameRegex();

    /// <summary>
    /// Restricts IPv6 syntax, because the .NET parser also accepts brackets and prefix lengths. The zone is the interface of a link-local
    /// address: <c>%eth0</c>, or <c>%25eth0</c> in a URL (RFC 6874).
    /// </summary>
    [GeneratedRegex(@"\A(?<number>[0-9a-fA-F:.]+)(%(25)?(?<zone>[a-zA-Z0-9._-]+))?\z")]
    private static partial Regex Ipv6Regex();
}
