namespace EtcdProbeExporter.Web;

/// <summary>
/// Strips the route prefix from each request before any other middleware runs. The liveness and readiness routes also work without the
/// prefix, because the healthcheck subcommand and container manifests do not know it.
/// </summary>
/// <param name="prefix">The prefix, with a leading slash and no trailing slash.</param>
internal sealed class RoutePrefixMiddleware(PathString prefix)
{
    public Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        var request = context.Request;
        if (request.Path.Value is "/-/healthy" or "/-/ready")
        {
            return next(context);
        }

        if (request.Path.StartsWithSegments(prefix, out var rest))
        {
            if (rest.HasValue)
            {
                request.PathBase = prefix;
                request.Path = rest;
                return next(context);
            }
        }
        else if (request.Path != "/")
        {
            HttpResponseExtensions.SetCommonHeaders(context.Response);
            return HttpResponseExtensions.SendAsync(
                context, StatusCodes.Status404NotFound, $"not found; all routes are served under {prefix}/\n");
        }

        // The status page uses relative links, which resolve correctly only if its URL ends with a slash.
        HttpResponseExtensions.SetCommonHeaders(context.Response);
        context.Response.Redirect($"{prefix}/{request.QueryString}");
        return Task.CompletedTask;
    }
}
