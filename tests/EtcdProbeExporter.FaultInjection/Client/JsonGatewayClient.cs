using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using EtcdProbeExporter.FaultInjection.Clusters;

namespace EtcdProbeExporter.FaultInjection.Client;

/// <summary>A client for etcd's JSON gateway on one endpoint. It shares neither protocol nor connections with the exporter.</summary>
internal sealed class JsonGatewayClient(string url, TrialCredentials credentials) : IDisposable
{
    private readonly HttpClient _http = new(credentials.CreateHandler()) { BaseAddress = new Uri(url), Timeout = Timeout.InfiniteTimeSpan };
    private volatile string? _token;

    public static string ToBase64(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));

    /// <summary>Sends a request and returns the JSON response.</summary>
    /// <exception cref="EtcdGatewayException">etcd responded with an error.</exception>
    public async Task<JsonElement> PostAsync(string path, object request, CancellationToken deadline)
    {
        if (credentials.IsAuthEnabled && _token is null)
        {
            _token = await LogInAsync(deadline);
        }

        try
        {
            return await SendAsync(path, request, deadline);
        }
        catch (EtcdGatewayException e) when (e.Message.Contains("auth", StringComparison.Ordinal)
            || e.Message.Contains("user name", StringComparison.Ordinal))
        {
            _token = null; // A restarted member no longer knows the token, so the next request authenticates again.
            throw;
        }
    }

    public void Dispose() => _http.Dispose();

    /// <summary>
    /// Obtains a token. A member verifies passwords slowly and serially, so logins can time out while clients that have a token are
    /// unaffected.
    /// </summary>
    private async Task<string?> LogInAsync(CancellationToken deadline)
    {
        try
        {
            var login = await SendAsync("/v3/auth/authenticate", new { name = "root", password = TrialCredentials.RootPassword }, deadline);
            return login.GetProperty("token").GetString();
        }
        catch (OperationCanceledException e) when (deadline.IsCancellationRequested)
        {
            throw new LoginTimeoutException(e, deadline);
        }
    }

    private async Task<JsonElement> SendAsync(string path, object body, CancellationToken deadline)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, path) { Content = JsonContent.Create(body) };
        if (_token is { } token)
        {
            request.Headers.Authorization = AuthenticationHeaderValue.Parse(token);
        }

        using var response = await _http.SendAsync(request, deadline);
        var text = await response.Content.ReadAsStringAsync(deadline);
        if (!response.IsSuccessStatusCode)
        {
            throw new EtcdGatewayException(text[..Math.Min(text.Length, 300)]);
        }

        using var json = JsonDocument.Parse(text);
        return json.RootElement.Clone();
    }
}

/// <summary>Thrown when etcd responds with an error.</summary>
internal sealed class EtcdGatewayException(string message) : Exception(message);

/// <summary>Thrown when authentication times out, which means that the request itself was never sent.</summary>
internal sealed class LoginTimeoutException(Exception inner, CancellationToken deadline)
    : OperationCanceledException("authentication timed out", inner, deadline);
