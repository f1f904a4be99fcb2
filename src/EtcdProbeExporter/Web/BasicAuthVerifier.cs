using System.Buffers.Text;
using System.Diagnostics.CodeAnalysis;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.Caching.Memory;

namespace EtcdProbeExporter.Web;

/// <summary>
/// Verifies basic authentication credentials against bcrypt hashes. By design, one comparison takes about 50 ms of CPU time. As in
/// exporter-toolkit (web/handler.go), results are cached and only one comparison runs at a time. Password guessing therefore cannot take
/// more than one CPU away from the probes.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "The single instance lives as long as the process.")]
internal sealed class BasicAuthVerifier
{
    /// <summary>The cache size, which is enough for a few scrapers and users. Additional entries are likely password guesses.</summary>
    private const int MaxCachedResults = 100;

    private readonly MemoryCache _cache = new(new MemoryCacheOptions { SizeLimit = MaxCachedResults });
    private readonly SemaphoreSlim _semaphore = new(1, 1);
    private readonly byte[] _hmacKey = RandomNumberGenerator.GetBytes(32); // Keeps passwords from being recovered from the cache keys.

    /// <param name="users">The password hashes by username. There must be at least one.</param>
    public async ValueTask<bool> VerifyAsync(
        IReadOnlyDictionary<string, string> users, string authorization, CancellationToken cancellationToken)
    {
        if (ParseCredentials(authorization) is not var (name, password))
        {
            return false;
        }

        // An unknown user is checked against another user's hash, so that the response time does not reveal which users exist.
        var isKnown = users.TryGetValue(name, out var hash);
        hash ??= users.Values.First();
        var cacheKey = Convert.ToHexString(HMACSHA256.HashData(_hmacKey, Encoding.UTF8.GetBytes($"{hash}:{isKnown}:{password}")));
        if (_cache.TryGetValue(cacheKey, out bool isValid))
        {
            return isValid;
        }

        await _semaphore.WaitAsync(cancellationToken);
        try
        {
            if (!_cache.TryGetValue(cacheKey, out isValid)) // Another request may have verified the same credentials.
            {
                isValid = BCrypt.Net.BCrypt.Verify(password, hash) && isKnown;
                _cache.Set(cacheKey, isValid, new MemoryCacheEntryOptions
                {
                    Size = 1,
                    Priority = isValid ? CacheItemPriority.High : CacheItemPriority.Low, // Guesses do not evict valid credentials.
                });
            }

            return isValid;
        }
        finally
        {
            _semaphore.Release();
        }
    }

    /// <summary>Returns the credentials in an Authorization header, or null if they are missing or malformed.</summary>
    private static (string Name, string Password)? ParseCredentials(string authorization)
    {
        if (!AuthenticationHeaderValue.TryParse(authorization, out var header) || header.Parameter is not { } encoded
            || !header.Scheme.Equals("Basic", StringComparison.OrdinalIgnoreCase) || !Base64.IsValid(encoded))
        {
            return null;
        }

        var text = Encoding.UTF8.GetString(Convert.FromBase64String(encoded));
        return text.Split(':', 2) is [var name, var password] ? (name, password) : null;
    }
}
