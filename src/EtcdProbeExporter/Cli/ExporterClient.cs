using System.Net;
using System.Net.Http.Headers;
using System.Net.Security;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using EtcdProbeExporter.Common.Certificates;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Configuration.Settings;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Cli;

/// <summary>Sends HTTP requests to a running exporter, which can be local or remote.</summary>
internal static class ExporterClient
{
    /// <summary>
    /// Returns the HTTP client configuration for querying an exporter. Without a configuration file, etcd's certificates are used, because
    /// the same CA often signs for both. The etcd password from a file or an environment variable is never used.
    /// </summary>
    /// <param name="file">The value of <c>--http.config.file</c>, or null if it is not set.</param>
    /// <param name="etcd">The TLS settings of the selected cluster, or null if no single cluster is selected.</param>
    /// <param name="errors">Receives any errors. The result is not valid if an error is added.</param>
    public static HttpClientConfiguration LoadClientConfiguration(
        string? file, TlsConfiguration? etcd, FileReader readFile, ConfigurationErrors errors)
    {
        if (file is null && etcd is not null)
        {
            return HttpClientConfiguration.FromEtcdTls(etcd, readFile);
        }

        var path = new RawSetting(file ?? "", new SettingOrigin(CheckSettings.HttpConfigFile.Name));
        return HttpClientConfiguration.Read(path, new SettingFileReader(readFile, errors));
    }

    /// <summary>
    /// Sends a GET request and returns either the response body or an error message. The timeout applies to each request. Throws only if
    /// the caller cancels.
    /// </summary>
    public static async Task<(byte[]? Body, string? Error, CallOutcome Outcome)> GetAsync(
        Uri url,
        HttpClientConfiguration client,
        TimeSpan timeout,
        CancellationToken cancellationToken,
        SslClientAuthenticationOptions? tls = null)
    {
        using var http = HttpClientFactory.Create(tls ?? CreateTlsOptions(url, client), timeout);
        try
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, url);
            request.Headers.Host = client.ServerName; // The certificate must match this name. Null means the URL's host.
            request.Headers.Authorization = client.User is var (name, password)
                ? new AuthenticationHeaderValue("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes($"{name}:{password}")))
                : null;
            using var response = await http.SendAsync(request, cancellationToken);
            if (response.StatusCode == HttpStatusCode.Unauthorized && client.WithFallbackUser(url) is { } fallback)
            {
                return await GetAsync(url, fallback, timeout, cancellationToken, tls);
            }

            if (response.IsSuccessStatusCode)
            {
                return (await response.Content.ReadAsByteArrayAsync(cancellationToken), null, CallOutcome.HttpResponse);
            }

            var hint = response.StatusCode == HttpStatusCode.Unauthorized ? DescribeUnauthorized(client) : "";
            var outcome = response.StatusCode == HttpStatusCode.BadRequest ? CallOutcome.ProtocolError : CallOutcome.HttpResponse;
            return (null, $"{url} returned HTTP {(int)response.StatusCode}{hint}", outcome);
        }
        catch (Exception e) when (e is HttpRequestException or TaskCanceledException && !cancellationToken.IsCancellationRequested)
        {
            var cause = TlsAlert.FindMessage(e) ?? e.Message;
            var isUnreachable = e is TaskCanceledException
                or HttpRequestException { HttpRequestError: HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError };
            return (null, $"request to {url} failed: {cause}", isUnreachable ? CallOutcome.NoResponse : CallOutcome.ProtocolError);
        }
    }

    /// <summary>
    /// Returns an error message if the request used HTTP for an HTTPS port or vice versa, and null otherwise. Each server fails differently
    /// on such a mismatch, so this method tries the other scheme. It sends no credentials.
    /// </summary>
    private static async Task<string?> DetectSchemeMismatchAsync(Uri url, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var isTls = url.Scheme == Uri.UriSchemeHttps;
        var other = new UriBuilder(url) { Scheme = isTls ? Uri.UriSchemeHttp : Uri.UriSchemeHttps, Port = url.Port }.Uri;
        var receivedCertificate = false;
        var tls = new SslClientAuthenticationOptions
        {
            RemoteCertificateValidationCallback = (_, _, _, _) =>
            {
                receivedCertificate = true;
                return false; // Receiving a certificate is enough to detect TLS.
            },
        };
        var (_, _, outcome) = await GetAsync(other, new HttpClientConfiguration(), timeout, cancellationToken, tls);
        var address = other.GetLeftPart(UriPartial.Authority);
        if (isTls)
        {
            return outcome == CallOutcome.HttpResponse ? $"{url.Authority} expects HTTP, but the request used HTTPS; use {address}" : null;
        }

        return receivedCertificate ? $"{url.Authority} expects HTTPS, but the request used HTTP; use {address}" : null;
    }

    /// <summary>Fetches and deserializes a JSON document. The exporter's URL can include the path prefix of a reverse proxy.</summary>
    public static async Task<(T? Document, string? Error)> GetJsonAsync<T>(
        Uri exporter,
        HttpClientConfiguration client,
        string path,
        JsonTypeInfo<T> type,
        TimeSpan timeout,
        CancellationToken cancellationToken)
        where T : class
    {
        var url = new Uri($"{exporter.ToString().TrimEnd('/')}/{path}");
        var (body, error, outcome) = await GetAsync(url, client, timeout, cancellationToken);
        if (outcome == CallOutcome.ProtocolError)
        {
            error = await DetectSchemeMismatchAsync(url, timeout, cancellationToken) ?? error;
        }

        if (body is null)
        {
            return (null, error);
        }

        try
        {
            return JsonSerializer.Deserialize(body, type) is { } document
                ? (document, null)
                : (null, $"{url} returned an empty JSON document");
        }
        catch (JsonException)
        {
            return (null, $"{url} returned an unexpected response; check that the URL points to an etcd-probe-exporter of this version");
        }
    }

    private static string DescribeUnauthorized(HttpClientConfiguration client) => client.User is null
        ? "; set the username and password in --http.config.file"
        : "; the username or password was rejected. --http.config.file needs a user from the exporter's basic_auth_users, not an etcd user";

    private static SslClientAuthenticationOptions CreateTlsOptions(Uri url, HttpClientConfiguration client)
    {
        var anchors = new TrustAnchors(client.Ca);
        var validator = new ServerCertificateValidator(client.ServerName ?? url.Host, client.Ca is null ? null : client.CaName, anchors);
        return new SslClientAuthenticationOptions
        {
            ClientCertificateContext = client.Certificate,
            CertificateChainPolicy = anchors.CreateChainPolicy(),
            RemoteCertificateValidationCallback = (sender, certificate, chain, errors) =>
                client.InsecureSkipVerify || validator.Validate(sender, certificate, chain, errors),
        };
    }

    /// <summary>Classifies the response to a request, in order to detect a mismatch between HTTP and HTTPS.</summary>
    internal enum CallOutcome
    {
        /// <summary>The server sent an HTTP response other than 400.</summary>
        HttpResponse,
        /// <summary>The exchange failed after connecting, or the server responded with 400.</summary>
        ProtocolError,
        /// <summary>The name lookup or the connection failed, or the request timed out.</summary>
        NoResponse,
    }
}
