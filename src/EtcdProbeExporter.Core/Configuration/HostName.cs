using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Configuration;

/// <summary>
/// Normalizes hosts to the form used for DNS, sockets and labels: lowercase, with IDNs in ASCII and IP addresses in canonical form. The
/// Normalize methods return null for invalid input.
/// </summary>
internal static partial class HostName
{
    private const int MaxLength = 253;

    public static string FormatForUrl(string host) => host.Contains(':') ? $"[{host}]" : host;

    public static string? NormalizeIpv6(string text)
    {
        var parts = Ipv6Regex().Match(text).Groups;
        if (!IPAddress.TryParse(parts["number"].Value, out var address) || address.AddressFamily != AddressFamily.InterNetworkV6)
        {
            return null;
        }

        return parts["zone"].Success ? $"{address}%{parts["zone"]}" : $"{address}";
    }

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
            if (name.Length > MaxLength || !DnsNameRegex().IsMatch(name))
            {
                return null;
            }

            var lastLabel = name.TrimEnd('.').Split('.')[^1];
            var isNumeric = lastLabel.All(char.IsAsciiDigit) || lastLabel.StartsWith("0x", StringComparison.Ordinal);
            return isNumeric ? NormalizeIpv4(name) : name;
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
