namespace EtcdProbeExporter.Web;

/// <summary>
/// Stands before everything else where all paths begin with a prefix, and takes it off. Whether the exporter lives and is ready is answered
/// without it, too: the verb healthcheck and the manifests of containers know nothing of flags.
/// </summary>
/// <param name="prefix">Begins with a slash and ends with none.</param>
internal sealed class RoutePrefix(PathString prefix)
{
    public Task AnswerAsync(HttpContext context, RequestDelegate next)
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
                (request.PathBase, request.Path) = (prefix, rest);
                return next(context);
            }
        }
        else if (request.Path != "/")
        {
            Answers.SetCommonHeaders(context.Response);
            return Answers.SendAsync(context, StatusCodes.Status404NotFound, $"not found; all routes are served under {prefix}/\n");
        }

        // The links of the page are relative: without the slash at its end they would lead beside it.
        Answers.SetCommonHeaders(context.Response);
        context.Response.Redirect($"{prefix}/{request.QueryString}");
        return Task.CompletedTask;
    }
}
