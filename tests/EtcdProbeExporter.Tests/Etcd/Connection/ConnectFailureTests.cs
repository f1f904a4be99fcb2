using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Certificates;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

/// <summary>Tests the failure reason for each kind of connection failure, using real sockets and TLS.</summary>
public sealed class ConnectFailureTests : IDisposable
{
    private static readonly TimeSpan LongTimeout = TimeSpan.FromSeconds(20);

    private readonly TestCertificates _authority = new();
    private readonly List<ConnectAttempt> _attempts = [];
    private string? _detail;

    [Fact]
    public async Task Mutual_tls_connection_reports_phase_durations_and_server_certificate_validity()
    {
        var serverIdentity = _authority.Sign("server");
        var clientIdentity = _authority.Sign("client");
        string? clientSubject = null;
        await using var server = await GrpcTestServer.StartAsync(context =>
            {
                clientSubject = context.Connection.ClientCertificate?.Subject;
                return RespondAsync(context);
            },
            certificate: serverIdentity.Certificate,
            acceptClient: _ => true);

        var reason = await GetFailureReasonAsync(
            server.Address, LoadCredentials(_authority.CaFile, clientIdentity.CertFile, clientIdentity.KeyFile));

        reason.Should().BeNull();
        clientSubject.Should().Be("CN=client");
        var attempt = _attempts.Should().ContainSingle().Subject;
        attempt.Dns.Should().BeNull("an IP address needs no DNS lookup");
        attempt.Connect.Should().NotBeNull();
        attempt.Tls.Should().NotBeNull();
        attempt.FailedPhase.Should().BeNull();
        attempt.Certificate!.NotAfter.Should().BeCloseTo(serverIdentity.Certificate.NotAfter.ToUniversalTime(), TimeSpan.FromSeconds(1));
        attempt.Certificate.NotBefore.Should().BeCloseTo(serverIdentity.Certificate.NotBefore.ToUniversalTime(), TimeSpan.FromSeconds(1));
        attempt.Certificate.ChainNotAfter.Should().BeOnOrBefore(attempt.Certificate.NotAfter);
    }

    [Fact]
    public async Task Refused_connection_fails_with_reason_connect()
    {
        using var reserved = new TcpListener(IPAddress.Loopback, 0);
        reserved.Start();
        var port = ((IPEndPoint)reserved.LocalEndpoint).Port;
        reserved.Stop();

        (await GetFailureReasonAsync(new Uri($"http://127.0.0.1:{port}"), null)).Should().Be("connect");
        _attempts.Should().ContainSingle().Which.FailedPhase.Should().Be(ConnectPhase.Connect);
    }

    [Fact]
    public async Task Unknown_host_fails_with_reason_dns()
    {
        (await GetFailureReasonAsync(new Uri("http://no-such-host.invalid:2379"), null)).Should().Be("dns");
        _attempts.Should().ContainSingle().Which.FailedPhase.Should().Be(ConnectPhase.Dns);
    }

    [Fact]
    public async Task Connecting_by_host_name_records_a_dns_phase()
    {
        await using var server = await GrpcTestServer.StartAsync(RespondAsync);

        (await GetFailureReasonAsync(new Uri($"http://localhost:{server.Address.Port}"), null)).Should().BeNull();
        _attempts.Should().ContainSingle().Which.Dns.Should().NotBeNull();
    }

    [Fact]
    public async Task Server_certificate_from_an_unknown_ca_fails_with_reason_tls()
    {
        using var unknownAuthority = new TestCertificates();
        await using var server = await GrpcTestServer.StartAsync(RespondAsync, certificate: unknownAuthority.Sign("server").Certificate);

        (await GetFailureReasonAsync(server.Address, LoadCredentials(_authority.CaFile))).Should().Be("tls");
        _attempts.Should().ContainSingle().Which.FailedPhase.Should().Be(ConnectPhase.Tls);
    }

    [Fact]
    public async Task Server_name_mismatch_fails_with_reason_tls_unless_the_name_is_overridden()
    {
        await using var server =
            await GrpcTestServer.StartAsync(RespondAsync, certificate: _authority.Sign("server", "10.1.2.3").Certificate);

        (await GetFailureReasonAsync(server.Address, LoadCredentials(_authority.CaFile))).Should().Be("tls");
        (await GetFailureReasonAsync(server.Address, LoadCredentials(_authority.CaFile, serverName: "10.1.2.3"))).Should().BeNull();
    }

    /// <summary>
    /// By default, .NET falls back to the common name. The exporter would then report a member as healthy that etcdctl rejects.
    /// </summary>
    [Fact]
    public async Task Certificate_without_san_fails_with_reason_tls_unless_verification_is_disabled()
    {
        var commonNameOnly = _authority.Sign("localhost", address: null);
        await using var server = await GrpcTestServer.StartAsync(RespondAsync, certificate: commonNameOnly.Certificate);
        var address = new Uri($"https://localhost:{server.Address.Port}");

        (await GetFailureReasonAsync(address, LoadCredentials(_authority.CaFile))).Should().Be("tls");
        _detail.Should().Be("TLS: the certificate has no subject alternative name; Go clients such as etcdctl also reject it");
        (await GetFailureReasonAsync(server.Address, LoadCredentials(_authority.CaFile))).Should().Be("tls");
        _detail.Should().Contain("subject alternative name");
        (await GetFailureReasonAsync(address, TlsCredentials.Create(new TlsMaterial { InsecureSkipVerify = true }).Credentials)).Should()
            .BeNull();
    }

    [Theory]
    [InlineData(true)] // The server aborts the handshake with no_application_protocol.
    [InlineData(false)] // The server ignores ALPN.
    public async Task Tls_port_without_http2_fails_with_an_alpn_error(bool supportsAlpn)
    {
        var certificate = _authority.Sign("server").Certificate;
        await using var kestrel = await GrpcTestServer.StartAsync(RespondAsync, HttpProtocols.Http1, certificate);
        using var plain = new TcpListener(IPAddress.Loopback, 0);
        plain.Start();
        var serving = supportsAlpn ? Task.CompletedTask : HandshakeAsync();
        var port = supportsAlpn ? kestrel.Address.Port : ((IPEndPoint)plain.LocalEndpoint).Port;

        (await GetFailureReasonAsync(new Uri($"https://127.0.0.1:{port}"), LoadCredentials(_authority.CaFile))).Should().Be("tls");

        _detail.Should().Be("TLS: the server does not offer HTTP/2 (ALPN h2); this may not be an etcd client port");
        await serving;

        async Task HandshakeAsync()
        {
            using var accepted = await plain.AcceptTcpClientAsync();
            await using var tls = new SslStream(accepted.GetStream());
            await tls.AuthenticateAsServerAsync(certificate);
        }
    }

    [Fact]
    public async Task Expired_server_certificate_fails_with_reason_tls_unless_verification_is_disabled()
    {
        var expired = _authority.Sign("server", notAfter: DateTimeOffset.UtcNow.AddHours(-1));
        await using var server = await GrpcTestServer.StartAsync(RespondAsync, certificate: expired.Certificate);

        (await GetFailureReasonAsync(server.Address, LoadCredentials(_authority.CaFile))).Should().Be("tls");
        (await GetFailureReasonAsync(server.Address, TlsCredentials.Create(new TlsMaterial { InsecureSkipVerify = true }).Credentials))
            .Should()
            .BeNull();
    }

    [Fact]
    public async Task Rejected_client_certificate_fails_with_reason_tls()
    {
        var clientIdentity = _authority.Sign("client");
        await using var server = await GrpcTestServer.StartAsync(
            RespondAsync, certificate: _authority.Sign("server").Certificate, acceptClient: _ => false);

        (await GetFailureReasonAsync(server.Address, LoadCredentials(_authority.CaFile, clientIdentity.CertFile, clientIdentity.KeyFile)))
            .Should().Be("tls");
    }

    [Fact]
    public async Task Tls_to_a_plaintext_port_fails_with_reason_tls()
    {
        await using var server = await GrpcTestServer.StartAsync(RespondAsync);

        (await GetFailureReasonAsync(new Uri($"https://127.0.0.1:{server.Address.Port}"), LoadCredentials(_authority.CaFile))).Should()
            .Be("tls");
    }

    [Fact]
    public async Task Plaintext_to_a_tls_port_that_closes_fails_with_reason_unavailable()
    {
        await using var server = await GrpcTestServer.StartAsync(RespondAsync, certificate: _authority.Sign("server").Certificate);

        (await GetFailureReasonAsync(new Uri($"http://127.0.0.1:{server.Address.Port}"), null)).Should().Be("unavailable");
    }

    [Theory]
    [InlineData("http")]
    [InlineData("https")]
    public async Task Port_that_accepts_but_never_responds_fails_with_reason_timeout(string scheme)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();

        var time = new ManualTimeProvider();
        var address = new Uri($"{scheme}://{listener.LocalEndpoint}");
        var callTimeout = LongTimeout * 2;
        using var connection = new GrpcConnection(address, LoadCredentials(_authority.CaFile), LongTimeout, _attempts.Add, time);

        var call = connection.StatusAsync(callTimeout);
        using var accepted = await listener.AcceptSocketAsync().WaitAsync(Condition.Deadline);
        await Condition.EventuallyAsync(() => accepted.Available > 0, "the client has connected and sent data");

        // The connect timeout covers the TLS handshake.
        await time.FireTimersUntilAsync(scheme == "https" ? LongTimeout : callTimeout, () => call.IsCompleted, "the call times out");

        FailureReasons.Classify((await call).Failure!).Label().Should().Be("timeout");
    }

    [Fact]
    public void Https_address_without_credentials_throws()
    {
        var act = () => new GrpcConnection(new Uri("https://127.0.0.1:1"), null, LongTimeout, _ => { }, TimeProvider.System);

        act.Should().Throw<ArgumentException>();
    }

    public void Dispose() => _authority.Dispose();

    private static TlsCredentials LoadCredentials(string? ca, string? cert = null, string? key = null, string? serverName = null)
    {
        var (credentials, error) = TlsCredentials.Create(
            new TlsMaterial { Ca = ReadPem(ca), Certificate = ReadPem(cert), Key = ReadPem(key), ServerName = serverName });
        return credentials ?? throw new InvalidOperationException(error);

        static PemFile? ReadPem(string? path) => path is null ? null : new PemFile(path, File.ReadAllText(path));
    }

    private static Task RespondAsync(HttpContext context) => GrpcTestServer.RespondAsync(context, new StatusResponse());

    private async Task<string?> GetFailureReasonAsync(Uri address, TlsCredentials? tls)
    {
        using var connection = new GrpcConnection(address, tls, LongTimeout, _attempts.Add, TimeProvider.System);
        var result = await connection.StatusAsync(LongTimeout);
        _detail = result.Failure?.Detail;
        return result.IsOk ? null : FailureReasons.Classify(result.Failure).Label();
    }
}
