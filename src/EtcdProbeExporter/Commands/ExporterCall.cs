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

/// <summary>Asks a running exporter, this one or another.</summary>
internal static class ExporterCall
{
    /// <summary>
    /// How to ask an exporter beside etcd: as the file says; without one with etcd's certificates, since one authority often signs for
    /// both. Passwords of files and variables are for etcd alone.
    /// </summary>
    /// <param name="file">Of <c>--http.config.file</c>; null: none.</param>
    /// <param name="etcd">Of the cluster that is meant; null: there are several.</param>
    /// <param name="readFile">Throws as File.ReadAllText does.</param>
    /// <param name="errors">What is returned is of no use when this gets any.</param>
    public static HttpClientConfiguration ClientOf(
        string? file, TlsConfiguration? etcd, Func<string, string> readFile, ConfigurationErrors errors) =>
        file is null && etcd is not null ? HttpClientConfiguration.Beside(etcd, readFile) : HttpClientConfiguration.Read(
            new Written(file ?? "", new Origin(CheckSettings.HttpConfigFile.Name)), new NamedFiles(readFile, errors));

    /// <summary>
    /// What it answered, or why there is no such answer. The timeout is for each request. Throws only when the caller gives up.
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
            request.Headers.Host = client.ServerName; // the handler expects a certificate for it; null: the URL's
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
    /// Why a port that was asked in plain text and speaks TLS, or the other way round, gave no answer; null: that is not the reason. What
    /// fails then has a different message with each server, so the port is asked the other way, by nobody and without a password.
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
                return false; // that is all there is to know
            },
        };
        var (_, _, heard) = await GetAsync(other, new HttpClientConfiguration(), timeout, cancellationToken, tls);
        var address = other.GetLeftPart(UriPartial.Authority);
        return !isTls && showsCertificate ? $"{url.Authority} expects HTTPS, but the request used HTTP; use {address}"
            : isTls && heard == Heard.Http ? $"{url.Authority} expects HTTP, but the request used HTTPS; use {address}"
            : null;
    }

    /// <summary>The same of a document. The exporter's address has the path that a proxy serves it under.</summary>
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

    /// <summary>What came back.</summary>
    internal enum Heard
    {
        Http,
        SomethingElse,
        Nothing,
    }
}
