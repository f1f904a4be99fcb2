using System.Collections.Concurrent;
using System.Net;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Resolves host names on dedicated threads, because getaddrinfo blocks for as long as a DNS server is unresponsive. The thread pool has
/// one thread per core, so blocking it would delay all probes. Spare pool threads are no solution, because the pool wakes them all, which
/// costs a third more CPU. Concurrent requests for the same name share one lookup.
/// </summary>
/// <param name="ask">Returns the addresses of a host name, or throws if it has none.</param>
internal sealed class NameLookups(Func<string, IPAddress[]> ask) : IDisposable
{
    /// <summary>The maximum number of lookup threads. Additional lookups are queued.</summary>
    public const int AtOnce = 32;

    private readonly SemaphoreSlim _free = new(AtOnce);
    private readonly ConcurrentDictionary<string, Lazy<Task<IPAddress[]>>> _underWay = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The resolver that uses the system's hosts file and DNS servers.</summary>
    public static NameLookups OfTheMachine { get; } = new(Dns.GetHostAddresses);

    /// <exception cref="System.Net.Sockets.SocketException">The host has no address.</exception>
    /// <exception cref="OperationCanceledException">The caller canceled. The lookup continues in the background.</exception>
    public Task<IPAddress[]> LookUpAsync(string host, CancellationToken cancellationToken) =>
        _underWay.GetOrAdd(host, h => new Lazy<Task<IPAddress[]>>(() => StartAsync(h))).Value.WaitAsync(cancellationToken);

    public void Dispose() => _free.Dispose();

    private async Task<IPAddress[]> StartAsync(string host)
    {
        await _free.WaitAsync();
        try
        {
            return await BlockingCall.Start(() => ask(host));
        }
        finally
        {
            _underWay.TryRemove(host, out _);
            _free.Release();
        }
    }
}

/// <summary>Returns the addresses of a host name, or throws if it has none.</summary>
internal delegate Task<IPAddress[]> NameLookup(string host, CancellationToken cancellationToken);
