using System.Net;

namespace EtcdProbeExporter.Settings;

/// <summary>One etcd client address in its canonical form.</summary>
/// <param name="Scheme"><c>http</c> or <c>https</c>.</param>
/// <param name="Host">Lower case; an IPv6 address without brackets.</param>
/// <param name="Port">1 to 65535.</param>
internal sealed record EndpointAddress(string Scheme, string Host, int Port)
{
    public const int DefaultPort = 2379;

    /// <summary>Where this member's own metrics are, if the configuration says so for this endpoint.</summary>
    public Uri? MetricsUrl { get; init; }

    /// <summary>What the configuration calls it, for exporters that all reach their member under the same address; null: nothing
    /// else.</summary>
    public string? Name { get; init; }

    /// <summary>Value of the <c>etcd_endpoint</c> label: its name, or else host:port.</summary>
    public string Label => Name ?? Authority;

    /// <summary>host:port, IPv6 in brackets.</summary>
    public string Authority { get; } = $"{HostName.InUrl(Host)}:{Port}";

    public bool IsTls => Scheme == "https";

    /// <summary>Whether it leads back to the machine that it is used on, which others cannot use it to speak of.</summary>
    public bool IsLoopback => IsLoopbackHost(Host);

    public Uri Uri => new($"{Scheme}://{Authority}/");

    public override string ToString() => $"{Scheme}://{Authority}";

    /// <summary>
    /// Whether a client address of the member list is a loopback address: scheme, host and port, without path (etcd pkg/types/urls.go).
    /// </summary>
    public static bool LeadsBack(string url)
    {
        var authority = url.AsSpan(url.IndexOf("://", StringComparison.Ordinal) is >= 0 and var scheme ? scheme + 3 : 0);
        var port = authority.LastIndexOf(':');
        return IsLoopbackHost(authority[..(port < 0 ? authority.Length : port)].Trim("[]"));
    }

    // Connections to 0.0.0.0 and [::] go to the machine itself.
    private static bool IsLoopbackHost(ReadOnlySpan<char> host) => host is "localhost"
        || (IPAddress.TryParse(host, out var ip) && (IPAddress.IsLoopback(ip) || ip.Equals(IPAddress.Any) || ip.Equals(IPAddress.IPv6Any)));

    /// <summary>
    /// Reads <c>host</c>, <c>host:port</c> or an http(s) URL without path. Without a scheme it is http, or https by default when
    /// the cluster has a certificate option, as in etcdctl. The error never repeats the text, which may hold a password.
    /// </summary>
    public static (EndpointAddress? Address, string? Objection) Parse(string text, bool tlsByDefault)
    {
        var parts = text.Split("://", 2);
        var scheme = parts.Length == 2 ? parts[0].ToLowerInvariant() : tlsByDefault ? "https" : "http";

        // Other programs print endpoints with a final slash, and it says nothing.
        var authority = parts[^1].EndsWith('/') ? parts[^1][..^1] : parts[^1];
        var (host, port, ofAuthority) = HostAndPort.Parse(authority);
        var objection = scheme is not ("http" or "https") ? "unsupported scheme; use http:// or https://"
            : authority.Contains('@') ? "an endpoint must not contain credentials; use --user or auth.username"
            : authority.IndexOfAny(['/', '?', '#', '\\']) >= 0 ? "an endpoint must not contain a path or query"
            : authority.Any(c => char.IsWhiteSpace(c) || char.IsControl(c)) ? "an endpoint must not contain whitespace"
            : ofAuthority;
        return (objection is null ? new EndpointAddress(scheme, host, port) : null, objection);
    }
}
