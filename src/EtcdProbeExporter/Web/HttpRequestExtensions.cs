namespace EtcdProbeExporter.Web;

/// <summary>Provides helpers for reading query parameters and checking the origin of a request.</summary>
internal static class HttpRequestExtensions
{
    /// <summary>Returns a query parameter, or null if it is missing or empty.</summary>
    public static string? GetQueryValue(this HttpRequest request, string name) =>
        request.Query[name].ToString() is { Length: > 0 } value ? value : null;

    /// <summary>
    /// Returns whether a browser sent the request on behalf of another site. Other clients send neither Sec-Fetch-Site nor Origin. The
    /// origin may match either the Host header or, behind a proxy that rewrites that header, the external URL.
    /// </summary>
    public static bool IsCrossOrigin(HttpRequest request, Uri? externalUrl)
    {
        // "none" means that the user navigated directly, for example by typing the URL (https://www.w3.org/TR/fetch-metadata/).
        if (request.Headers["Sec-Fetch-Site"].ToString() is not ("" or "same-origin" or "none"))
        {
            return true;
        }

        var origin = request.Headers.Origin.ToString();
        if (origin.Length == 0)
        {
            return false;
        }

        var isSameOrigin = Uri.TryCreate(origin, UriKind.Absolute, out var originUri)
            && (IsSameAuthority(originUri.Authority, request.Host.Value) || IsSameAuthority(originUri.Authority, externalUrl?.Authority));
        return !isSameOrigin;
    }

    private static bool IsSameAuthority(string authority, string? host) =>
        authority.Length > 0 && authority.Equals(host, StringComparison.OrdinalIgnoreCase);
}
