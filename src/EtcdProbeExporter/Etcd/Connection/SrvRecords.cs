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
internal static class SrvRecords
{
    /// <summary>The time limit for all servers and names combined. Go keeps trying for minutes if no server responds.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <summary>Looks up SRV records with the system's resolver settings.</summary>
    public static Task<IReadOnlyList<ServiceTarget>> LookUpAsync(string name, CancellationToken cancellationToken) =>
        LookUpAsync(ResolverSettings.OfTheMachine(), name, cancellationToken);

    /// <param name="name">The record name, such as <c>_etcd-client._tcp.example.com</c>.</param>
    /// <returns>The targets, or an empty list if no such record exists.</returns>
    /// <exception cref="ServiceLookupException">The lookup failed, so it is unknown whether a record exists.</exception>
    public static async Task<IReadOnlyList<ServiceTarget>> LookUpAsync(
        ResolverSettings resolver, string name, CancellationToken cancellationToken)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        patience.CancelAfter(Patience);
        List<IPEndPoint> servers = [.. resolver.Servers];
        var trouble = "";
        try
        {
            foreach (var full in resolver.NamesFor(name))
            {
                string? objection = "";
                for (var left = resolver.Attempts * servers.Count; left > 0 && objection is not null; left--)
                {
                    (var targets, objection) = await AskAsync(servers[0], resolver.Timeout, full, patience.Token);
                    if (targets.Count > 0)
                    {
                        return targets;
                    }

                    if (objection is not null)
                    {
                        objection = $"{servers[0]}: {objection}";
                        servers = [.. servers[1..], servers[0]]; // Rotate, so that later queries start with a working server.
                    }
                }

                trouble = objection ?? trouble; // No error means that the name does not exist, which is a final result.
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            trouble = $"no response within {Patience.TotalSeconds}s; {trouble}";
        }

        return trouble.Length == 0 ? [] : throw new ServiceLookupException(trouble);
    }

    /// <summary>Queries one server. Returns an error if the server gave no usable response.</summary>
    private static async Task<(IReadOnlyList<ServiceTarget> Targets, string? Objection)> AskAsync(
        IPEndPoint server, TimeSpan timeout, string name, CancellationToken cancellationToken)
    {
        try
        {
            var client = new LookupClient(new LookupClientOptions(server) { UseCache = false, Retries = 0, Timeout = timeout });
            var answer = await client.QueryAsync(name, QueryType.SRV, cancellationToken: cancellationToken);
            var records = answer.Answers.SrvRecords().Select(record => new ServiceTarget(record.Target.Value.TrimEnd('.'), record.Port));
            return answer.Header.ResponseCode switch
            {
                DnsHeaderResponseCode.NotExistentDomain => ([], null),
                DnsHeaderResponseCode.NoError when answer.Answers.Count == 0 && !answer.Header.HasAuthorityAnswer
                    && !answer.Header.RecursionAvailable => ([], "recursion not available"),
                DnsHeaderResponseCode.NoError => ([.. records], null),
                _ => ([], answer.ErrorMessage),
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
internal readonly record struct ServiceTarget(string Host, int Port);

/// <summary>Returns the targets of the SRV records with the given name. See <see cref="SrvRecords"/>.</summary>
internal delegate Task<IReadOnlyList<ServiceTarget>> ServiceLookup(string name, CancellationToken cancellationToken);

/// <summary>Thrown when no DNS server returns a usable response.</summary>
internal sealed class ServiceLookupException(string message) : Exception(message);

/// <summary>
/// The system's DNS settings, parsed from resolv.conf(5) the same way as in Go's resolver and therefore etcdctl (go,
/// src/net/dnsconfig_unix.go: dnsReadConfig, and dnsclient_unix.go: nameList). DnsClient's own detection finds no DNS server if only the
/// loopback interface is up, and it ignores search domains.
/// </summary>
internal sealed record ResolverSettings
{
    private const int Port = 53;
    private const int MostServers = 3;
    private const int LongestName = 254;

    public IReadOnlyList<IPEndPoint> Servers { get; init; } = [new(IPAddress.Loopback, Port), new(IPAddress.IPv6Loopback, Port)];

    public IReadOnlyList<string> Search { get; init; } = [];

    /// <summary>The ndots option. A name with at least this many dots is tried as is before search domains are appended.</summary>
    public int Dots { get; init; } = 1;

    /// <summary>The timeout for one query to one server.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The number of times that each server is tried.</summary>
    public int Attempts { get; init; } = 2;

    /// <summary>Reads the current settings from the system's files.</summary>
    public static ResolverSettings OfTheMachine() =>
        Parse(RegularFile.TextOrNull("/etc/resolv.conf") ?? "", RegularFile.TextOrNull("/proc/sys/kernel/hostname")?.Trim() ?? "");

    /// <param name="text">The contents of resolv.conf, or an empty string if the file does not exist.</param>
    /// <param name="hostName">The local host name. Its domain is searched if the file specifies no search domain.</param>
    public static ResolverSettings Parse(string text, string hostName)
    {
        var servers = new List<IPEndPoint>();
        var settings = new ResolverSettings();
        foreach (var words in text.Split('\n').Select(line => line.Split([' ', '\t', '\r'], StringSplitOptions.RemoveEmptyEntries)))
        {
            switch (words)
            {
                case ["nameserver", var address, ..] when servers.Count < MostServers && IPAddress.TryParse(address, out var server):
                    servers.Add(new IPEndPoint(server, Port));
                    break;
                case ["domain", var domain, ..]:
                    settings = settings with { Search = [domain] };
                    break;
                case ["search", .. var domains]:
                    settings = settings with { Search = domains };
                    break;
                case ["options", .. var options]:
                    settings = options.Aggregate(settings, With);
                    break;
            }
        }

        return settings with
        {
            Servers = servers.Count > 0 ? servers : settings.Servers,
            Search = settings.Search.Count > 0 ? settings.Search : [.. hostName.Split('.', 2).Skip(1)],
        };
    }

    /// <summary>Returns the names to query, in order, until one exists.</summary>
    public IEnumerable<string> NamesFor(string name)
    {
        var completed = Search.Select(domain => $"{name}.{domain.Trim('.')}").Where(full => full.Length < LongestName && full[^1] != '.');
        return name.Count(letter => letter == '.') >= Dots ? completed.Prepend(name) : completed.Append(name);
    }

    private static ResolverSettings With(ResolverSettings settings, string option) => option.Split(':') switch
    {
        ["ndots", var dots] => settings with { Dots = Number(dots, 0) },
        ["timeout", var seconds] => settings with { Timeout = TimeSpan.FromSeconds(Number(seconds, 1)) },
        ["attempts", var attempts] => settings with { Attempts = Number(attempts, 1) },
        _ => settings,
    };

    /// <summary>Parses an option value. resolv.conf(5) allows no more than 30 for any of these options.</summary>
    private static int Number(string text, int least) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? Math.Clamp(number, least, 30) : least;
}
