using System.Globalization;
using System.Net;
using EtcdProbeExporter.Common.Files;

namespace EtcdProbeExporter.Configuration.Srv;

/// <summary>
/// The system's DNS settings, parsed from resolv.conf(5) the same way as in Go's resolver and therefore etcdctl (go,
/// src/net/dnsconfig_unix.go: dnsReadConfig, and dnsclient_unix.go: nameList). DnsClient's own detection finds no DNS server if only the
/// loopback interface is up, and it ignores search domains.
/// </summary>
internal sealed record ResolverSettings
{
    private const int Port = 53;
    private const int MaxServers = 3;
    private const int MaxNameLength = 254;

    public IReadOnlyList<IPEndPoint> Servers { get; init; } = [new(IPAddress.Loopback, Port), new(IPAddress.IPv6Loopback, Port)];

    public IReadOnlyList<string> SearchDomains { get; init; } = [];

    /// <summary>The ndots option. A name with at least this many dots is tried as is before search domains are appended.</summary>
    public int NDots { get; init; } = 1;

    /// <summary>The timeout for one query to one server.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The number of times that each server is tried.</summary>
    public int Attempts { get; init; } = 2;

    /// <summary>Reads the current settings from the system's files.</summary>
    public static ResolverSettings FromSystem() =>
        Parse(RegularFile.ReadTextOrNull("/etc/resolv.conf") ?? "", RegularFile.ReadTextOrNull("/proc/sys/kernel/hostname")?.Trim() ?? "");

    /// <param name="text">The contents of resolv.conf, or an empty string if the file does not exist.</param>
    /// <param name="hostName">The local host name. Its domain is searched if the file specifies no search domain.</param>
    public static ResolverSettings Parse(string text, string hostName)
    {
        var servers = new List<IPEndPoint>();
        var settings = new ResolverSettings();
        foreach (var fields in text.Split('\n').Select(line => line.Split([' ', '\t', '\r'], StringSplitOptions.RemoveEmptyEntries)))
        {
            switch (fields)
            {
                case ["nameserver", var address, ..] when servers.Count < MaxServers && IPAddress.TryParse(address, out var server):
                    servers.Add(new IPEndPoint(server, Port));
                    break;
                case ["domain", var domain, ..]:
                    settings = settings with { SearchDomains = [domain] };
                    break;
                case ["search", .. var domains]:
                    settings = settings with { SearchDomains = domains };
                    break;
                case ["options", .. var options]:
                    settings = options.Aggregate(settings, ApplyOption);
                    break;
            }
        }

        if (servers.Count > 0)
        {
            settings = settings with { Servers = servers };
        }

        return settings.SearchDomains.Count > 0 ? settings : settings with { SearchDomains = [.. hostName.Split('.', 2).Skip(1)] };
    }

    /// <summary>Returns the names to query, in order, until one exists. A name with a trailing dot is absolute.</summary>
    public IEnumerable<string> GetCandidateNames(string name)
    {
        if (name.EndsWith('.'))
        {
            return [name];
        }

        var qualified = SearchDomains.Select(domain => $"{name}.{domain.Trim('.')}")
            .Where(candidate => candidate.Length < MaxNameLength && candidate[^1] != '.');
        return name.Count(c => c == '.') >= NDots ? qualified.Prepend(name) : qualified.Append(name);
    }

    private static ResolverSettings ApplyOption(ResolverSettings settings, string option) => option.Split(':') switch
    {
        ["ndots", var dots] => settings with { NDots = ParseOptionValue(dots, 0) },
        ["timeout", var seconds] => settings with { Timeout = TimeSpan.FromSeconds(ParseOptionValue(seconds, 1)) },
        ["attempts", var attempts] => settings with { Attempts = ParseOptionValue(attempts, 1) },
        _ => settings,
    };

    /// <summary>Parses an option value. resolv.conf(5) allows no more than 30 for any of these options.</summary>
    private static int ParseOptionValue(string text, int min) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? Math.Clamp(number, min, 30) : min;
}
