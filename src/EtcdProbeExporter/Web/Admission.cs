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
/// Stands before all routes: who may ask, and the headers that every answer gets. Whether the exporter lives and is ready may be asked
/// without a password: neither container runtimes nor load balancers have one, and the answers say nothing about etcd.
/// </summary>
/// <param name="config">What the web configuration file says.</param>
internal sealed class Admission(WebConfigWatch config)
{
    private readonly PasswordCheck _passwords = new();

    public async Task AnswerAsync(HttpContext context, RequestDelegate next)
    {
        var current = config.Current;
        if (current.Headers.Count > 0)
        {
            context.Response.OnStarting(() => AddAsync(current, context.Response.Headers));
        }

        var isHealthCheck = context.Request.Path.Value is "/-/healthy" or "/-/ready";
        if (!isHealthCheck && context.Features.Get<HealthCheckOnly>() is not null)
        {
            await RefuseAsync(context, StatusCodes.Status403Forbidden, "client certificate required\n");
        }
        else if (!isHealthCheck && current.Users.Count > 0
            && !await _passwords.AcceptAsync(current.Users, context.Request.Headers.Authorization.ToString(), context.RequestAborted))
        {
            context.Response.Headers.WWWAuthenticate = "Basic";
            await RefuseAsync(context, StatusCodes.Status401Unauthorized, "valid username and password required\n");
        }
        else
        {
            await next(context);
        }
    }

    private static Task RefuseAsync(HttpContext context, int status, string why)
    {
        Answers.SetCommonHeaders(context.Response);
        return Answers.SendAsync(context, status, why);
    }

    private static Task AddAsync(WebConfigFile current, IHeaderDictionary headers)
    {
        foreach (var (name, value) in current.Headers)
        {
            headers.TryAdd(name, value);
        }

        return Task.CompletedTask;
    }
}

/// <summary>
/// Basic authentication against bcrypt hashes. One comparison takes some 50 ms of a processor by design, so verdicts are remembered, and
/// there is one comparison at a time (both as in exporter-toolkit, web/handler.go): strangers who guess cannot take more than one processor
/// away from the probes.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "There is one, for as long as the process serves.")]
internal sealed class PasswordCheck
{
    /// <summary>A scraper or two, some people; what is more is guessing.</summary>
    private const int MostVerdicts = 100;

    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    private readonly MemoryCache _verdicts = new(new MemoryCacheOptions { SizeLimit = MostVerdicts });
    private readonly SemaphoreSlim _turn = new(1, 1);
    private readonly byte[] _key = RandomNumberGenerator.GetBytes(32); // no password can be found out from what is remembered

    /// <param name="users">Names and hashes; at least one.</param>
    public async ValueTask<bool> AcceptAsync(
        IReadOnlyDictionary<string, string> users, string authorization, CancellationToken cancellationToken)
    {
        if (Credentials(authorization) is not var (name, password))
        {
            return false;
        }

        // For an unknown name the hash of another is compared: else the time would tell which names there are.
        var isKnown = users.TryGetValue(name, out var hash);
        hash ??= users.Values.First();
        var question = Convert.ToHexString(HMACSHA256.HashData(_key, Encoding.UTF8.GetBytes($"{hash}:{isKnown}:{password}")));
        if (_verdicts.TryGetValue(question, out bool verdict))
        {
            return verdict;
        }

        await _turn.WaitAsync(cancellationToken);
        try
        {
            if (!_verdicts.TryGetValue(question, out verdict)) // another may have asked the same meanwhile
            {
                verdict = BCrypt.Net.BCrypt.Verify(password, hash) && isKnown;
                _verdicts.Set(question, verdict, new MemoryCacheEntryOptions
                {
                    Size = 1,
                    Priority = verdict ? CacheItemPriority.High : CacheItemPriority.Low, // guesses do not displace those who may ask
                });
            }

            return verdict;
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Null: there are none, or they cannot be read.</summary>
    private static (string Name, string Password)? Credentials(string authorization)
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
/// Marks a connection that may ask whether the exporter lives, and for nothing else: one from this machine without the certificate that
/// clients need. The health check of a container is a program that was given none.
/// </summary>
internal sealed class HealthCheckOnly
{
    private static readonly HealthCheckOnly Instance = new();

    /// <summary>False when the connection comes from elsewhere: then it is refused.</summary>
    public static bool Mark(ConnectionContext connection)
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
