using System.Net;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Configuration;

/// <summary>An address on which the web server listens.</summary>
/// <param name="Address">The IP address, or null for all IPv4 and IPv6 addresses of the host.</param>
/// <param name="Port">The port, or 0 to let the system choose one.</param>
internal sealed record ListenAddress(IPAddress? Address, int Port)
{
    /// <summary>Formats the address in the syntax that <see cref="Parse"/> accepts.</summary>
    public override string ToString() => Address is null ? $":{Port}" : new IPEndPoint(Address, Port).ToString();

    /// <summary>
    /// Parses <c>:10379</c>, <c>127.0.0.1:10379</c>, <c>[::1]:10379</c> or <c>localhost:10379</c> (IPv4). An IPv4 address in brackets is
    /// also accepted, for manifests that use [$(HOST_IP)]:10379.
    /// </summary>
    public static (ListenAddress? Address, string? Error) Parse(string text)
    {
        var colon = text.LastIndexOf(':');
        var number = colon < 0 ? null : ValueParsers.ParseWholeNumber(text[(colon + 1)..]);
        if (number is not { } port || port > IPEndPoint.MaxPort)
        {
            return (null, "expected an address such as :10379, 127.0.0.1:10379 or [::1]:10379");
        }

        if (colon == 0)
        {
            return (new ListenAddress(null, port), null);
        }

        var address = text[..colon] switch
        {
            "localhost" => "127.0.0.1",
            ['[', .. var inner, ']'] => HostName.NormalizeIpv6(inner) ?? HostName.NormalizeIpv4(inner),
            var host => HostName.NormalizeIpv4(host),
        };
        return address is not null
            ? (new ListenAddress(IPAddress.Parse(address), port), null)
            : (null, "the host must be an IP address or empty, as in :10379, 127.0.0.1:10379 or [::1]:10379");
    }
}
