using System.Formats.Asn1;
using System.Net;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using EtcdProbeExporter.Common.Certificates;
using EtcdProbeExporter.Configuration;
using Microsoft.AspNetCore.Connections;

namespace EtcdProbeExporter.Web;

/// <summary>Creates the server's TLS handshake options and validates client certificates.</summary>
internal static class ServerTlsOptions
{
    private const string SubjectAlternativeNameOid = "2.5.29.17"; // RFC 5280 section 4.2.1.6
    private const int EmailAddressTag = 1;
    private const int DnsNameTag = 2;
    private const int UriTag = 6;
    private const int IPAddressTag = 7;

    private static readonly TlsCipherSuite[] Tls13CipherSuites =
    [
        TlsCipherSuite.TLS_AES_128_GCM_SHA256, TlsCipherSuite.TLS_AES_256_GCM_SHA384, TlsCipherSuite.TLS_CHACHA20_POLY1305_SHA256,
    ];

    /// <summary>
    /// Returns the options for a connection, and caches them on that connection. A client whose first key share is unsuitable sends a
    /// second ClientHello (RFC 8446 section 4.1.4). SslStream then requests the options again and rejects a different validation callback.
    /// </summary>
    public static SslServerAuthenticationOptions GetOrCreate(WebConfigMonitor config, ConnectionContext connection)
    {
        if (connection.Features.Get<SslServerAuthenticationOptions>() is not { } options)
        {
            options = Create(config.Current, connection);
            connection.Features.Set(options);
        }

        return options;
    }

    private static SslServerAuthenticationOptions Create(WebConfigFile config, ConnectionContext connection)
    {
        var tls = config.Tls!; // TLS cannot be disabled without a restart.
        var anchors = new TrustAnchors(tls.ClientCa);
        var options = new SslServerAuthenticationOptions
        {
            ServerCertificateContext = tls.Certificate,
            EnabledSslProtocols = tls.Protocols,
            ApplicationProtocols = config.Http2
                ? [SslApplicationProtocol.Http2, SslApplicationProtocol.Http11]
                : [SslApplicationProtocol.Http11],
            ClientCertificateRequired = tls.ClientAuthentication != ClientAuthentication.None,
            CertificateChainPolicy = anchors.CreateChainPolicy(),
        };
        if (tls.CipherSuites.Count > 0 && OperatingSystem.IsLinux())
        {
            // As in Go, the list covers only TLS 1.2.
            options.CipherSuitesPolicy = new CipherSuitesPolicy(tls.CipherSuites.Union(Tls13CipherSuites));
        }

        if (options.ClientCertificateRequired)
        {
            options.AllowTlsResume = false; // A resumed session would keep the validation result of an older configuration.
            options.RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
                certificate is X509Certificate2 clientCertificate
                ? IsAllowed(tls, clientCertificate, errors == SslPolicyErrors.None || anchors.IsAnchored(chain))
                : tls.ClientAuthentication is ClientAuthentication.Request or ClientAuthentication.VerifyIfGiven
                    || HealthCheckOnlyFeature.TrySet(connection);
        }

        return options;
    }

    private static bool IsAllowed(TlsServerConfiguration tls, X509Certificate2 clientCertificate, bool isTrusted) =>
        (isTrusted || tls.ClientAuthentication is ClientAuthentication.Request or ClientAuthentication.RequireAny)
        && (tls.ClientAllowedNames.Count == 0 || GetAlternativeNames(clientCertificate).Any(tls.ClientAllowedNames.Contains));

    /// <summary>Returns the SANs of the types that exporter-toolkit compares: DNS names, email addresses, IP addresses and URIs.</summary>
    private static List<string> GetAlternativeNames(X509Certificate2 certificate)
    {
        var found = new List<string>();
        try
        {
            var extension = certificate.Extensions.FirstOrDefault(e => e.Oid?.Value == SubjectAlternativeNameOid);
            var names = extension is null ? null : new AsnReader(extension.RawData, AsnEncodingRules.DER).ReadSequence();
            while (names is { HasData: true })
            {
                var tag = names.PeekTag();
                if (tag.TagValue is EmailAddressTag or DnsNameTag or UriTag)
                {
                    found.Add(names.ReadCharacterString(UniversalTagNumber.IA5String, tag));
                }
                else if (tag.TagValue == IPAddressTag)
                {
                    found.Add(new IPAddress(names.ReadOctetString(tag)).ToString());
                }
                else
                {
                    names.ReadEncodedValue();
                }
            }
        }
        catch (Exception e) when (e is AsnContentException or ArgumentException)
        {
            return []; // The certificate is untrusted input and may be malformed.
        }

        return found;
    }
}
