using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text;
using EtcdProbeExporter.Settings;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.Caching.Memory;

namespace EtcdProbeExporter.Web;

/// <summary>
/// Authenticates each request before routing, and adds the configured headers to each response. The liveness and readiness routes need no
/// credentials, because container runtimes and load balancers have none and the responses reveal nothing about etcd.
/// </summary>
/// <param name="config">The source of the current web configuration.</param>
internal sealed class AuthenticationMiddleware(WebConfigMonitor config)
{
    private readonly BasicAuthVerifier _verifier = new();

    public async Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        var current = config.Current;
        if (current.Headers.Count > 0)
        {
            context.Response.OnStarting(() => AddHeadersAsync(current, context.Response.Headers));
        }

        var isHealthCheck = context.Request.Path.Value is "/-/healthy" or "/-/ready";
        if (!isHealthCheck && context.Features.Get<HealthCheckOnlyFeature>() is not null)
        {
            await RejectAsync(context, StatusCodes.Status403Forbidden, "client certificate required\n");
        }
        else if (!isHealthCheck && current.Users.Count > 0
            && !await _verifier.VerifyAsync(current.Users, context.Request.Headers.Authorization.ToString(), context.RequestAborted))
        {
            context.Response.Headers.WWWAuthenticate = "Basic";
            await RejectAsync(context, StatusCodes.Status401Unauthorized, "valid username and password required\n");
        }
        else
        {
            await next(context);
        }
    }

    private static Task RejectAsync(HttpContext context, int status, string message)
    {
        HttpResponseExtensions.SetCommonHeaders(context.Response);
        return HttpResponseExtensions.SendAsync(context, status, message);
    }

    private static Task AddHeadersAsync(WebConfigFile current, IHeaderDictionary headers)
    {
        foreach (var (name, value) in current.Headers)
        {
            headers.TryAdd(name, value);
        }

        return Task.CompletedTask;
    }
}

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

    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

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
            || !header.Scheme.Equals("Basic", StringComparison.OrdinalIgnoreCase))
        {
            return null;
        }

        try
        {
            var text = Utf8.GetString(Convert.FromBase64String(encoded));
            return text.IndexOf(':', StringComparison.Ordinal) is >= 0 and var colon ? (text[..colon], text[(colon + 1)..]) : null;
        }
        catch (Exception e) when (e is FormatException or DecoderFallbackException)
        {
            return null;
        }
    }
}

/// <summary>
/// A connection feature that limits a connection to the liveness and readiness routes. It is set on local connections that lack the
/// required client certificate, because a container health check has no certificate.
/// </summary>
internal sealed class HealthCheckOnlyFeature
{
    private static readonly HealthCheckOnlyFeature Instance = new();

    /// <summary>Sets the feature on a local connection. Returns false for a remote connection, which must be rejected.</summary>
    public static bool TrySet(ConnectionContext connection)
    {
        if (connection is not { RemoteEndPoint: IPEndPoint remote, LocalEndPoint: IPEndPoint local }
            || !remote.Address.Equals(local.Address))
        {
            return false;
        }

        connection.Features.Set(Instance);
        return true;
    }
}
