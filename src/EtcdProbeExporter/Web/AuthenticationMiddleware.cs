using EtcdProbeExporter.Configuration;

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
