using System.Globalization;
using System.Net;
using DnsClient;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Looks up DNS SRV records, for which .NET has no API. Names and servers are tried in the same order as in Go's resolver (go,
/// src/net/dnsclient_unix.go: lookup, tryOneName). Results are not cached, so that changed records are detected.
/// </summary>
/// <remarks>
/// DnsClient is given one server at a time. With several servers, it moves on to the next after NXDOMAIN and fails if that server is down.
/// NXDOMAIN is routine here, because one of a cluster's two SRV names normally does not exist.
/// </remarks>
internal static class SrvResolver
{
    /// <summary>The time limit for all servers and names combined. Go keeps trying for minutes if no server responds.</summary>
    private static readonly TimeSpan TotalTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Looks up SRV records with the system's resolver settings.</summary>
    public static Task<IReadOnlyList<SrvTarget>> ResolveAsync(string name, CancellationToken cancellationToken) =>
        ResolveAsync(ResolverSettings.FromSystem(), name, cancellationToken);

    /// <param name="name">The record name, such as <c>_etcd-client._tcp.example.com</c>.</param>
    /// <returns>The targets, or an empty list if no such record exists.</returns>
    /// <exception cref="SrvLookupException">The lookup failed, so it is unknown whether a record exists.</exception>
    public static async Task<IReadOnlyList<SrvTarget>> ResolveAsync(
        ResolverSettings resolver, string name, CancellationToken cancellationToken)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(TotalTimeout);
        List<IPEndPoint> servers = [.. resolver.Servers];
        var lastError = "";
        try
        {
            foreach (var candidate in resolver.GetCandidateNames(name))
            {
                string? error = "";
                for (var remaining = resolver.Attempts * servers.Count; remaining > 0 && error is not null; remaining--)
                {
                    (var targets, error) = await QueryAsync(servers[0], resolver.Timeout, candidate, deadline.Token);
                    if (targets.Count > 0)
                    {
                        return targets;
                    }

                    if (error is not null)
                    {
                        error = $"{servers[0]}: {error}";
                        servers = [.. servers[1..], servers[0]]; // Rotate, so that later queries start with a working server.
                    }
                }

                lastError = error ?? lastError; // No error means that the name does not exist, which is a final result.
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            lastError = $"no response within {TotalTimeout.TotalSeconds}s; {lastError}";
        }

        return lastError.Length == 0 ? [] : throw new SrvLookupException(lastError);
    }

    /// <summary>Queries one server. Returns an error if the server gave no usable response.</summary>
    private static async Task<(IReadOnlyList<SrvTarget> Targets, string? Error)> QueryAsync(
        IPEndPoint server, TimeSpan timeout, string name, CancellationToken cancellationToken)
    {
        try
        {
            var client = new LookupClient(new LookupClientOptions(server) { UseCache = false, Retries = 0, Timeout = timeout });
            var response = await client.QueryAsync(name, QueryType.SRV, cancellationToken: cancellationToken);
            var records = response.Answers.SrvRecords().Select(record => new SrvTarget(record.Target.Value.TrimEnd('.'), record.Port));
            return response.Header.ResponseCode switch
            {
                DnsHeaderResponseCode.NotExistentDomain => ([], null),
                DnsHeaderResponseCode.NoError when response.Answers.Count == 0 && !response.Header.HasAuthorityAnswer
                    && !response.Header.RecursionAvailable => ([], "recursion not available"),
                DnsHeaderResponseCode.NoError => ([.. records], null),
                _ => ([], response.ErrorMessage),
            };
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            // DnsClient throws different exception types for timeouts, malformed responses and unreachable networks.
            cancellationToken.ThrowIfCancellationRequested();
            return ([], e is DnsResponseException { InnerException: OperationCanceledException } ? "no response" : e.Message);
        }
    }
}

/// <param name="Host">The target host, or an empty string if the record states that the service is unavailable (RFC 2782).</param>
/// <param name="Port">The target port, from 0 to 65535.</param>
internal readonly record struct SrvTarget(string Host, int Port);

/// <summary>Returns the targets of the SRV records with the given name. See <see cref="SrvResolver"/>.</summary>
internal delegate Task<IReadOnlyList<SrvTarget>> SrvLookup(string name, CancellationToken cancellationToken);

/// <summary>Thrown when no DNS server returns a usable response.</summary>
internal sealed class SrvLookupException(string message) : Exception(message);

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

        return settings with
        {
            Servers = servers.Count > 0 ? servers : settings.Servers,
            SearchDomains = settings.SearchDomains.Count > 0 ? settings.SearchDomains : [.. hostName.Split('.', 2).Skip(1)],
        };
    }

    /// <summary>Returns the names to query, in order, until one exists.</summary>
    public IEnumerable<string> GetCandidateNames(string name)
    {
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
