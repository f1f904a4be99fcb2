using System.Globalization;
using System.Net.Security;
using System.Text.Json;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Cli.CheckData;

/// <summary>
/// Reads <c>/members</c> on a peer port, which needs neither a quorum nor a login (etcd server/etcdserver/api/etcdhttp/peer.go). A member
/// that restarted without a quorum serves nothing on its client port (server/embed/serve.go).
/// </summary>
internal static class PeerPort
{
    private const int MaxResponseBytes = 1 << 20;

    /// <summary>Returns either the member's view or the failure.</summary>
    public static async Task<(RunningMember? Member, FailedRequest? Failure)> ListMembersAsync(
        EndpointAddress address, TlsCredentials credentials, TimeSpan timeout, CancellationToken cancellationToken)
    {
        Exception? untrusted = null;
        using var http = CreateClient(address, credentials, timeout, error => untrusted = error);
        try
        {
            using var response = await http.GetAsync(new Uri(address.Uri, "members"), cancellationToken);
            if (!response.IsSuccessStatusCode || ReadClusterId(response) is not { } clusterId)
            {
                return Fail($"HTTP {(int)response.StatusCode} without a member list");
            }

            var members = MemberJson.ParseList(await response.Content.ReadAsByteArrayAsync(cancellationToken));
            if (members.Count == 0)
            {
                return Fail("the member list is empty");
            }

            var own = members.FirstOrDefault(member => MemberAddresses.Contains(member.PeerUrls, address));
            var running = new RunningMember(address.Authority, clusterId, own is null ? null : new EtcdId(own.Id), members);
            return (running with { IsVerified = untrusted is null }, null);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return Fail("the request timed out");
        }
        catch (Exception e) when (e is HttpRequestException or IOException or JsonException)
        {
            // A port with another CA likely rejects the client's certificate too, which can look like a closed connection.
            return Fail(TlsAlert.FindMessage(untrusted ?? e) ?? e.GetBaseException().Message);
        }

        (RunningMember?, FailedRequest?) Fail(string error) =>
            (null, new FailedRequest(address.Authority, FailureKind.NoResponse, UntrustedText.Sanitize(error)));
    }

    /// <summary>Accepts any certificate, as those of <c>--peer-auto-tls</c> require, so its requests must carry no secret.</summary>
    public static HttpClient CreateClient(
        EndpointAddress address, TlsCredentials credentials, TimeSpan timeout, Action<Exception>? onUntrusted = null)
    {
        var tls = address.IsTls ? credentials.CreateClientOptions(address.Socket?.ServerName ?? address.Host) : null;
        var validate = tls?.RemoteCertificateValidationCallback;
        tls?.ApplicationProtocols = [SslApplicationProtocol.Http11];
        tls?.RemoteCertificateValidationCallback = (sender, certificate, chain, errors) =>
        {
            try
            {
                return validate!(sender, certificate, chain, errors);
            }
            catch (CertificateRejectedException e)
            {
                onUntrusted?.Invoke(e);
                return true;
            }
        };
        var http = HttpClientFactory.Create(tls, timeout, address.Socket);
        http.MaxResponseContentBufferSize = MaxResponseBytes;
        return http;
    }

    private static EtcdId? ReadClusterId(HttpResponseMessage response) =>
        response.Headers.NonValidated.TryGetValues("X-Etcd-Cluster-ID", out var header)
        && ulong.TryParse(header.ToString(), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var id) && id != 0
            ? new EtcdId(id)
            : null;
}
