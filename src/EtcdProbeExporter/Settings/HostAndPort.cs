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
    public static Uri? HttpUrl(string text) =>
        Uri.TryCreate(BracketedIpv4().Replace(text, "://$1", 1), UriKind.Absolute, out var url)
        && url is { Scheme: "http" or "https", Host.Length: > 0 } ? url : null;

    /// <summary>Parses a host with an optional port. A scheme or path is not allowed.</summary>
    public static (string Host, int Port, string? Objection) Parse(string text)
    {
        if (text.StartsWith('['))
        {
            return text[1..].Split(']', 2) is [var inner, var rest] && (HostName.Ipv6(inner) ?? HostName.Of(inner)) is { } address
                ? WithPort(address, rest)
                : Refused("invalid address in brackets; expected a form such as [::1]:2379");
        }

        var parts = text.Split(':');
        return parts.Length > 2 ? BareIpv6(text)
            : HostName.Of(parts[0]) is { } host ? WithPort(host, text[parts[0].Length..])
            : Refused(parts[0].Length == 0 ? "the host is missing" : "invalid host name or IP address");
    }

    /// <summary>Parses an IPv6 address without brackets. The last group could be a port, so ambiguous input is rejected.</summary>
    private static (string, int, string?) BareIpv6(string text)
    {
        var colon = text.LastIndexOf(':');
        return (HostName.Ipv6(text), HostName.Ipv6(text[..colon]), Port(text[(colon + 1)..])) switch
        {
            (not null, not null, { } port) => Refused(
                $"ambiguous IPv6 address; use [{text[..colon]}]:{port}, or [{text}]:{EndpointAddress.DefaultPort} if it has no port"),
            (string whole, _, _) => WithPort(whole, ""),
            (_, { } host, { } port) => (host, port, null),
            _ => Refused("expected host:port, or an IPv6 address in brackets such as [::1]:2379"),
        };
    }

    private static (string, int, string?) WithPort(string host, string rest) =>
        rest.Length == 0 ? (host, EndpointAddress.DefaultPort, null)
        : rest[0] != ':' ? Refused("expected a colon between the closing bracket and the port, as in [::1]:2379")
        : Port(rest[1..]) is { } port ? (host, port, null)
        : Refused("the port must be a number from 1 to 65535");

    private static int? Port(string text) => ValueForms.WholeNumber(text) is >= 1 and <= 65535 and var port ? port : null;

    private static (string, int, string?) Refused(string objection) => ("", 0, objection);

    [GeneratedRegex(@"://\[([0-9]+(?:\.[0-9]+){3})\]")]
    private static partial Regex BracketedIpv4();
}

/// <summary>
/// Normalizes hosts to the form used for DNS, sockets and labels: lowercase, with IDNs in ASCII and IP addresses in canonical form. The
/// Normalize methods return null for invalid input.
/// </summary>
internal static partial class HostName
{
    public static readonly ValueForm<string?> Form = new("domain", written =>
        Of(written.Text) is { } name ? (name.TrimEnd('.'), null)
        : (null, written.IsNone ? null : "expected a DNS name such as etcd.example.com"));

    private const int LongestName = 253;

    public static string InUrl(string host) => host.Contains(':') ? $"[{host}]" : host;

    public static string? Ipv6(string text) =>
        Ipv6Form().Match(text).Groups is var parts && IPAddress.TryParse(parts["number"].Value, out var address)
        && address.AddressFamily == AddressFamily.InterNetworkV6
            ? parts["zone"].Success ? $"{address}%{parts["zone"]}" : $"{address}"
            : null;

    /// <summary>Accepts only a full dotted quad. Sockets would interpret 10.1 or 0x7f.1 as an unintended address.</summary>
    public static string? Ipv4(string text) =>
        !text.Contains(':') && IPAddress.TryParse(text, out var address) && address.ToString() == text ? text : null;

    /// <summary>Normalizes a DNS name. If the last label is numeric, the text must be an IPv4 address.</summary>
    public static string? Of(string text)
    {
        try
        {
            // GetAscii is used only for non-ASCII names because it would reject the underscores in container names.
            var name = (text.All(char.IsAscii) ? text : new IdnMapping().GetAscii(text.ToLowerInvariant())).ToLowerInvariant();
            var last = name.TrimEnd('.').Split('.')[^1];
            return name.Length > LongestName || !Labels().IsMatch(name) ? null
                : last.All(char.IsAsciiDigit) || last.StartsWith("0x", StringComparison.Ordinal) ? Ipv4(name)
                : name;
        }
        catch (ArgumentException)
        {
            return null;
        }
    }

    [GeneratedRegex(@"\A([a-z0-9_-]{1,63}(\.|\z))+\z")]
    private static partial Regex Labels();

    /// <summary>
    /// Restricts IPv6 syntax, because the .NET parser also accepts brackets and prefix lengths. The zone is the interface of a link-local
    /// address: <c>%eth0</c>, or <c>%25eth0</c> in a URL (RFC 6874).
    /// </summary>
    [GeneratedRegex(@"\A(?<number>[0-9a-fA-F:.]+)(%(25)?(?<zone>[a-zA-Z0-9._-]+))?\z")]
    private static partial Regex Ipv6Form();
}
