using System.Net;
using System.Net.Http.Headers;
using System.Net.Security;
using System.Security.Authentication;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Commands;

/// <summary>Sends HTTP requests to a running exporter, which can be local or remote.</summary>
internal static class ExporterCall
{
    /// <summary>
    /// Returns the HTTP client configuration for querying an exporter. Without a configuration file, etcd's certificates are used, because
    /// the same CA often signs for both. The etcd password from a file or an environment variable is never used.
    /// </summary>
    /// <param name="file">The value of <c>--http.config.file</c>, or null if it is not set.</param>
    /// <param name="etcd">The TLS settings of the selected cluster, or null if no single cluster is selected.</param>
    /// <param name="readFile">Reads a file, and throws the same exceptions as File.ReadAllText.</param>
    /// <param name="errors">Receives any errors. The result is not valid if an error is added.</param>
    public static HttpClientConfiguration ClientOf(
        string? file, TlsConfiguration? etcd, Func<string, string> readFile, ConfigurationErrors errors) =>
        file is null && etcd is not null ? HttpClientConfiguration.Beside(etcd, readFile) : HttpClientConfiguration.Read(
            new Written(file ?? "", new Origin(CheckSettings.HttpConfigFile.Name)), new NamedFiles(readFile, errors));

    /// <summary>
    /// Sends a GET request and returns either the response body or an error message. The timeout applies to each request. Throws only if
    /// the caller cancels.
    /// </summary>
    public static async Task<(byte[]? Body, string? Objection, Heard Heard)> GetAsync(
        Uri url,
        HttpClientConfiguration client,
        TimeSpan timeout,
        CancellationToken cancellationToken,
        SslClientAuthenticationOptions? tls = null)
    {
        using var http = PlainHttp.Client(tls ?? TlsOptions(url, client), timeout);
        try
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, url);
            request.Headers.Host = client.ServerName; // The certificate must match this name. Null means the URL's host.
            request.Headers.Authorization = client.User is var (name, password)
                ? new AuthenticationHeaderValue("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes($"{name}:{password}")))
                : null;
            using var answer = await http.SendAsync(request, cancellationToken);
            if (answer.StatusCode == HttpStatusCode.Unauthorized && client.AsSpareUser(url) is { } spare)
            {
                return await GetAsync(url, spare, timeout, cancellationToken, tls);
            }

            return answer.IsSuccessStatusCode
                ? (await answer.Content.ReadAsByteArrayAsync(cancellationToken), null, Heard.Http)
                : (null, $"{url} returned HTTP {(int)answer.StatusCode}"
                    + (answer.StatusCode == HttpStatusCode.Unauthorized ? "; set the username and password in --http.config.file" : ""),
                    answer.StatusCode == HttpStatusCode.BadRequest ? Heard.SomethingElse : Heard.Http);
        }
        catch (Exception e) when (e is HttpRequestException or TaskCanceledException && !cancellationToken.IsCancellationRequested)
        {
            return (null, $"request to {url} failed: {(e.InnerException as AuthenticationException ?? e).Message}",
                (e as HttpRequestException)?.HttpRequestError
                    is null or HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError
                    ? Heard.Nothing : Heard.SomethingElse);
        }
    }

    /// <summary>
    /// Returns an error message if the request used HTTP for an HTTPS port or vice versa, and null otherwise. Each server fails differently
    /// on such a mismatch, so this method tries the other scheme. It sends no credentials.
    /// </summary>
    private static async Task<string?> OtherWayAsync(Uri url, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var isTls = url.Scheme == Uri.UriSchemeHttps;
        var other = new UriBuilder(url) { Scheme = isTls ? Uri.UriSchemeHttp : Uri.UriSchemeHttps, Port = url.Port }.Uri;
        var showsCertificate = false;
        var tls = new SslClientAuthenticationOptions
        {
            RemoteCertificateValidationCallback = (_, _, _, _) =>
            {
                showsCertificate = true;
                return false; // Receiving a certificate is enough to detect TLS.
            },
        };
        var (_, _, heard) = await GetAsync(other, new HttpClientConfiguration(), timeout, cancellationToken, tls);
        var address = other.GetLeftPart(UriPartial.Authority);
        return !isTls && showsCertificate ? $"{url.Authority} expects HTTPS, but the request used HTTP; use {address}"
            : isTls && heard == Heard.Http ? $"{url.Authority} expects HTTP, but the request used HTTPS; use {address}"
            : null;
    }

    /// <summary>Fetches and deserializes a JSON document. The exporter's URL can include the path prefix of a reverse proxy.</summary>
    public static async Task<(T? Document, string? Objection)> ReadAsync<T>(
        Uri exporter,
        HttpClientConfiguration client,
        string path,
        JsonTypeInfo<T> type,
        TimeSpan timeout,
        CancellationToken cancellationToken)
        where T : class
    {
        var url = new Uri($"{exporter.ToString().TrimEnd('/')}/{path}");
        var (body, objection, heard) = await GetAsync(url, client, timeout, cancellationToken);
        if (heard == Heard.SomethingElse)
        {
            objection = await OtherWayAsync(url, timeout, cancellationToken) ?? objection;
        }

        try
        {
            return body is null ? (null, objection)
                : JsonSerializer.Deserialize(body, type) is { } document ? (document, null)
                : (null, $"{url} returned an empty JSON document");
        }
        catch (JsonException)
        {
            return (null, $"{url} returned an unexpected response; check that the URL points to an etcd-probe-exporter of this version");
        }
    }

    private static SslClientAuthenticationOptions TlsOptions(Uri url, HttpClientConfiguration client)
    {
        var anchors = new TrustAnchors(client.Ca);
        var expected = new ServerIdentity(client.ServerName ?? url.Host, client.Ca is null ? null : client.CaName, anchors);
        return new SslClientAuthenticationOptions
        {
            ClientCertificateContext = client.Certificate,
            CertificateChainPolicy = anchors.ChainPolicy(),
            RemoteCertificateValidationCallback = (sender, certificate, chain, errors) =>
                client.InsecureSkipVerify || expected.Accept(sender, certificate, chain, errors),
        };
    }

    /// <summary>Classifies the response to a request, in order to detect a mismatch between HTTP and HTTPS.</summary>
    internal enum Heard
    {
        /// <summary>The server sent an HTTP response other than 400.</summary>
        Http,
        /// <summary>The exchange failed after connecting, or the server responded with 400.</summary>
        SomethingElse,
        /// <summary>The name lookup or the connection failed, or the request timed out.</summary>
        Nothing,
    }
}
