using System.Buffers;
using System.Net;
using System.Net.Security;
using System.Text;
using System.Text.Json;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using Google.Protobuf;

namespace EtcdProbeExporter.Probing.JsonGateway;

/// <summary>Reads one key through an endpoint's JSON gateway, over one HTTP/1.1 connection that is kept alive between reads.</summary>
internal sealed class JsonGatewayClient : IDisposable
{
    /// <summary>The most that is read of a response. etcd's are under 300 bytes, because the request asks only for a count.</summary>
    private const int MaxResponseSize = 4096;

    /// <summary>From etcd server/embed/serve.go: accessController.ServeHTTP.</summary>
    private const string CommonNameMessage = "CommonName of client sending a request against gateway";

    private readonly HttpClient _http;
    private readonly Uri _url;
    private readonly byte[] _body;
    private readonly bool _isInsecure;

    public JsonGatewayClient(ClusterContext cluster, EndpointAddress endpoint, ByteString key)
    {
        (_url, var socket) = JsonGatewayUrl.Resolve(cluster.Configuration, endpoint);
        _isInsecure = JsonGatewayUrl.IsInsecure(_url, endpoint.IsTls);
        _body = Encoding.UTF8.GetBytes($$"""{"key":"{{key.ToBase64()}}","serializable":true,"count_only":true}""");
        var tls = _url.Scheme == Uri.UriSchemeHttps ? cluster.Credentials.Tls.CreateClientOptions(_url.IdnHost) : null;
        tls?.ApplicationProtocols = [SslApplicationProtocol.Http11];
        _http = HttpClientFactory.Create(tls, Timeout.InfiniteTimeSpan, socket);
    }

    /// <summary>Sends a serializable read. Returns null if it succeeded. Cancellation is thrown.</summary>
    /// <param name="token">The auth token, or an empty string to send none.</param>
    public async Task<JsonGatewayFailure?> ReadAsync(string token, CancellationToken cancellationToken)
    {
        // The configuration rejects this for the endpoints that it lists, but cannot know the scheme of a discovered one.
        if (_isInsecure)
        {
            return new(JsonGatewayFailureKind.Other, Status: null, $"json_gateway_url was not used: {JsonGatewayUrl.InsecureError}");
        }

        using var request = new HttpRequestMessage(HttpMethod.Post, _url) { Content = new ByteArrayContent(_body) };
        if (token.Length > 0)
        {
            request.Headers.TryAddWithoutValidation("Authorization", token); // etcd expects no scheme, such as Bearer.
        }

        var buffer = ArrayPool<byte>.Shared.Rent(MaxResponseSize);
        try
        {
            using var response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellationToken);
            var stream = await response.Content.ReadAsStreamAsync(cancellationToken);
            var length = await stream.ReadAtLeastAsync(buffer, MaxResponseSize, throwOnEndOfStream: false, cancellationToken);
            return Classify(response.StatusCode, buffer.AsMemory(0, length), token);
        }
        catch (Exception e) when (e is HttpRequestException or IOException)
        {
            return new(JsonGatewayFailureKind.Connect, Status: null, Sanitize(e.GetBaseException().Message, token));
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    public void Dispose() => _http.Dispose();

    private static JsonGatewayFailure? Classify(HttpStatusCode status, ReadOnlyMemory<byte> body, string token)
    {
        // Another server, such as a load balancer's default page, may also return 200. Every etcd response has a header.
        if (status == HttpStatusCode.OK && FindJsonProperty(body, "header") is not null)
        {
            return null;
        }

        // The gateway returns a gRPC error as JSON. Those of etcd's HTTP server are plain text.
        var message = Sanitize(FindJsonProperty(body, "message") ?? Encoding.UTF8.GetString(body.Span), token);
        var kind = status switch
        {
            HttpStatusCode.NotFound => JsonGatewayFailureKind.NotFound,
            HttpStatusCode.BadRequest when message.StartsWith(CommonNameMessage, StringComparison.Ordinal) =>
                JsonGatewayFailureKind.CommonName,
            HttpStatusCode.ServiceUnavailable => JsonGatewayFailureKind.Unavailable,
            _ => JsonGatewayFailureKind.Other,
        };
        return new JsonGatewayFailure(kind, (int)status, message);
    }

    /// <summary>Returns the property's value as text, or null unless the body is a JSON object that has the property.</summary>
    private static string? FindJsonProperty(ReadOnlyMemory<byte> body, string name)
    {
        if (body.Span is not [(byte)'{', ..])
        {
            return null;
        }

        try
        {
            using var json = JsonDocument.Parse(body);
            return json.RootElement.TryGetProperty(name, out var value) ? value.ToString() : null;
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>A proxy's error page may repeat the request's headers, and the message is shown on the status page.</summary>
    private static string Sanitize(string message, string token)
    {
        var redacted = token.Length > 0 ? message.Replace(token, "<secret>", StringComparison.Ordinal) : message;
        return UntrustedText.Sanitize(redacted.Trim().TrimEnd('.'));
    }
}
