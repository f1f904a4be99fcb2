using System.Collections.Concurrent;
using System.Net;
using EtcdProbeExporter.Common.Files;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Resolves host names on dedicated threads, because getaddrinfo blocks for as long as a DNS server is unresponsive. The thread pool has
/// one thread per core, so blocking it would delay all probes. Spare pool threads are no solution, because the pool wakes them all, which
/// costs a third more CPU. Concurrent requests for the same name share one lookup.
/// </summary>
/// <param name="resolve">Returns the addresses of a host name, or throws if it has none.</param>
internal sealed class SystemResolver(Func<string, IPAddress[]> resolve) : IDisposable
{
    /// <summary>The maximum number of lookup threads. Additional lookups are queued.</summary>
    public const int MaxConcurrency = 32;

    private readonly SemaphoreSlim _permits = new(MaxConcurrency);
    private readonly ConcurrentDictionary<string, Lazy<Task<IPAddress[]>>> _pending = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The resolver that uses the system's hosts file and DNS servers.</summary>
    public static SystemResolver Default { get; } = new(Dns.GetHostAddresses);

    /// <exception cref="System.Net.Sockets.SocketException">The host has no address.</exception>
    /// <exception cref="OperationCanceledException">The caller canceled. The lookup continues in the background.</exception>
    public Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken) =>
        _pending.GetOrAdd(host, h => new Lazy<Task<IPAddress[]>>(() => ResolveOnDedicatedThreadAsync(h)))
            .Value.WaitAsync(cancellationToken);

    public void Dispose() => _permits.Dispose();

    private async Task<IPAddress[]> ResolveOnDedicatedThreadAsync(string host)
    {
        await _permits.WaitAsync();
        try
        {
            return await BlockingCall.Start(() => resolve(host));
        }
        finally
        {
            _pending.TryRemove(host, out _);
            _permits.Release();
        }
    }
}

/// <summary>Returns the addresses of a host name, or throws if it has none.</summary>
internal delegate Task<IPAddress[]> HostResolver(string host, CancellationToken cancellationToken);
