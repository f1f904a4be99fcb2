using System.Collections.Concurrent;
using System.Net;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Looks names up on threads of its own: getaddrinfo holds its thread for as long as a name server keeps silent. On threads of the pool,
/// of which there is one for a core, all probes would wait; and a pool with threads in reserve for it wakes them all, for a third more CPU.
/// A name that is being looked up already is not looked up twice.
/// </summary>
/// <param name="ask">Returns the addresses of a host name, or throws when it has none.</param>
internal sealed class NameLookups(Func<string, IPAddress[]> ask) : IDisposable
{
    /// <summary>Threads at most. More silent names than that wait for each other.</summary>
    public const int AtOnce = 32;

    private readonly SemaphoreSlim _free = new(AtOnce);
    private readonly ConcurrentDictionary<string, Lazy<Task<IPAddress[]>>> _underWay = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>By what the machine is set up with: hosts file, name servers.</summary>
    public static NameLookups OfTheMachine { get; } = new(Dns.GetHostAddresses);

    /// <exception cref="System.Net.Sockets.SocketException">The host has no address.</exception>
    /// <exception cref="OperationCanceledException">The caller gave up; the lookup goes on.</exception>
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

/// <summary>The addresses of a host name; throws when it has none.</summary>
internal delegate Task<IPAddress[]> NameLookup(string host, CancellationToken cancellationToken);
