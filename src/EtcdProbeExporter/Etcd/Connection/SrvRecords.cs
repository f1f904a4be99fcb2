using System.Globalization;
using System.Net;
using DnsClient;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// SRV records, which the framework cannot ask for. Names and servers are tried as Go's resolver tries them (go,
/// src/net/dnsclient_unix.go: lookup, tryOneName). DnsClient asks one server at a time here: given several, it takes "no such name" for a
/// reason to ask the next, and fails beside one that is dead, since one of the two names of a cluster is normally missing. Nothing is kept:
/// a record that changed is to be seen.
/// </summary>
internal static class SrvRecords
{
    /// <summary>For all servers and names together; where nobody answers, Go tries for minutes.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <summary>By the name servers that the machine is set up with.</summary>
    public static Task<IReadOnlyList<ServiceTarget>> LookUpAsync(string name, CancellationToken cancellationToken) =>
        LookUpAsync(ResolverSettings.OfTheMachine(), name, cancellationToken);

    /// <param name="name">Of the records: <c>_etcd-client._tcp.example.com</c>.</param>
    /// <returns>Nothing where there is no such record.</returns>
    /// <exception cref="ServiceLookupException">It is not known whether there is one.</exception>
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
                        servers = [.. servers[1..], servers[0]]; // the next name is asked of one that answers
                    }
                }

                trouble = objection ?? trouble; // null: there is no such name, and no other server knows better
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            trouble = $"no response within {Patience.TotalSeconds}s; {trouble}";
        }

        return trouble.Length == 0 ? [] : throw new ServiceLookupException(trouble);
    }

    /// <summary>What one server says; an objection where that is no answer.</summary>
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
            // Silence, an answer that cannot be read, a network that is unreachable: the library has an exception of another kind for each.
            cancellationToken.ThrowIfCancellationRequested();
            return ([], e is DnsResponseException { InnerException: OperationCanceledException } ? "no response" : e.Message);
        }
    }
}

/// <param name="Host">Empty where the record says that there is no such service (RFC 2782).</param>
/// <param name="Port">From 0 to 65535.</param>
internal readonly record struct ServiceTarget(string Host, int Port);

/// <summary>What the SRV records of a name lead to, see <see cref="SrvRecords"/>.</summary>
internal delegate Task<IReadOnlyList<ServiceTarget>> ServiceLookup(string name, CancellationToken cancellationToken);

/// <summary>The name servers did not answer, or not the question.</summary>
internal sealed class ServiceLookupException(string message) : Exception(message);

/// <summary>
/// How this machine looks up names: resolv.conf(5) as Go's resolver reads it, and by way of it etcdctl (go, src/net/dnsconfig_unix.go:
/// dnsReadConfig, and dnsclient_unix.go: nameList). DnsClient finds no name server where only loopback is up, and knows no search domains.
/// </summary>
internal sealed record ResolverSettings
{
    private const int Port = 53;
    private const int MostServers = 3;
    private const int LongestName = 254;

    public IReadOnlyList<IPEndPoint> Servers { get; init; } = [new(IPAddress.Loopback, Port), new(IPAddress.IPv6Loopback, Port)];

    public IReadOnlyList<string> Search { get; init; } = [];

    /// <summary>A name with so many dots is tried as it is before it is completed.</summary>
    public int Dots { get; init; } = 1;

    /// <summary>For one answer of one server.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How often every server is asked.</summary>
    public int Attempts { get; init; } = 2;

    /// <summary>As the files say it now.</summary>
    public static ResolverSettings OfTheMachine() =>
        Parse(RegularFile.TextOrNull("/etc/resolv.conf") ?? "", RegularFile.TextOrNull("/proc/sys/kernel/hostname")?.Trim() ?? "");

    /// <param name="text">Of resolv.conf; empty: there is none.</param>
    /// <param name="hostName">Its domain is searched where the file names none.</param>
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

    /// <summary>What is asked for in turn until one of them is there.</summary>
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

    /// <summary>resolv.conf(5) has no limit above 30 for any of them.</summary>
    private static int Number(string text, int least) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? Math.Clamp(number, least, 30) : least;
}
