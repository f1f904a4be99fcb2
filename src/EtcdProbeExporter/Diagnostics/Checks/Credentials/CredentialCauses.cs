using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Stalls;
using static EtcdProbeExporter.Diagnostics.Checks.Evidence.EndpointConditions;

namespace EtcdProbeExporter.Diagnostics.Checks.Credentials;

/// <summary>Causes for certificate and authentication failures.</summary>
internal static class CredentialCauses
{
    public static readonly Cause CredentialsNotLoaded =
        new("credentials_not_loaded", AlertCatalog.ExporterMisconfigured, RemediationAction.Reconfigure, RemediationTarget.Credentials)
        {
            RequiredEvidence = "A certificate, key or password file has been unusable since the cluster was configured.",
            PresentTense = "is not probed, because the exporter cannot load a certificate, key or password file",
            PastTense = "was not probed, because the exporter could not load a certificate, key or password file",
            State = EndpointState.Unreachable,
            Kind = CauseKind.ExporterSide,
            Condition = WhenProblemIs(ConnectionProblem.CredentialsNotLoaded),
            StepTemplate = "Correct the exporter's user, certificates, endpoints or DNS server, as its status page describes.",
        };

    public static readonly Cause NoClientCertificate =
        new("no_client_certificate", AlertCatalog.EndpointDown, RemediationAction.Reconfigure, RemediationTarget.Credentials)
        {
            RequiredEvidence = "The TLS handshake requests a certificate, and none is configured.",
            PresentTense = "requires a client certificate, but the exporter has none",
            PastTense = "required a client certificate, but the exporter had none",
            State = EndpointState.TlsError,
            Kind = CauseKind.ExporterSide,
            Condition = WhenProblemIs(ConnectionProblem.NoClientCertificate),
            StepTemplate = "Correct the exporter's credentials: {endpoint} requires a client certificate. Set cert_file and key_file, or "
                + "--cert and --key.",
        };

    public static readonly Cause ClientCertificateExpired =
        new("client_certificate_expired", AlertCatalog.EndpointDown, RemediationAction.Renew, RemediationTarget.ClientCertificate)
        {
            RequiredEvidence = "The handshake fails, and the client certificate has expired.",
            PresentTense = "rejects the exporter's expired client certificate",
            PastTense = "rejected the exporter's expired client certificate",
            State = EndpointState.TlsError,
            Kind = CauseKind.ExporterSide,
            Condition = WhenProblemIs(ConnectionProblem.ClientCertificateExpired),
            IsMatchedByRules = true,
            StepTemplate = "Renew the exporter's client certificate. The exporter reloads the files automatically, and etcd needs no "
                + "change.",
        };

    public static readonly Cause ClientCertificateRejected =
        new("client_certificate_refused", AlertCatalog.EndpointDown, RemediationAction.Reconfigure, RemediationTarget.Credentials)
        {
            RequiredEvidence = "The endpoint rejects the client certificate.",
            PresentTense = "rejects the exporter's client certificate",
            PastTense = "rejected the exporter's client certificate",
            State = EndpointState.TlsError,
            Kind = CauseKind.ExporterSide,
            Condition = WhenProblemIs(ConnectionProblem.ClientCertificateRejected),
            StepRunbook = AlertCatalog.CertificateExpiringPage.Name,
            IsMatchedByRules = true,
            StepTemplate = "Correct the exporter's client certificate. It must allow client authentication and be signed by a CA that "
                + "{endpoint} trusts. etcd reads its trusted CA only at startup, so follow the runbook EtcdCertificateExpiring if the CA "
                + "was changed.",
        };

    public static readonly Cause CertificateExpired =
        new("certificate_expired", AlertCatalog.EndpointDown, RemediationAction.Renew, RemediationTarget.Certificate)
        {
            RequiredEvidence = "The presented certificate has expired.",
            PresentTense = "presents an expired certificate",
            PastTense = "presented an expired certificate",
            State = EndpointState.TlsError,
            Condition = WhenProblemIs(ConnectionProblem.CertificateExpired),
            StepTemplate = "Renew the server certificate of {endpoint}, as the runbook EtcdCertificateExpiring describes for your "
                + "platform. etcd loads a renewed certificate without a restart.",
        };

    public static readonly Cause CertificateNameMismatch =
        new("certificate_of_another_name", AlertCatalog.EndpointDown, RemediationAction.Reconfigure, RemediationTarget.Configuration)
        {
            RequiredEvidence = "The presented certificate does not list the configured name.",
            PresentTense = "presents a certificate for a different hostname",
            PastTense = "presented a certificate for a different hostname",
            State = EndpointState.TlsError,
            Kind = CauseKind.ExporterSide,
            Condition = WhenProblemIs(ConnectionProblem.CertificateNameMismatch),
            StepTemplate = "Correct the exporter's configuration: address {endpoint} by a name listed in its certificate, or set "
                + "server_name to such a name.",
        };

    public static readonly Cause CertificateUntrusted =
        new("certificate_untrusted", AlertCatalog.EndpointDown, RemediationAction.Reconfigure, RemediationTarget.Credentials)
        {
            RequiredEvidence = "The presented certificate does not chain to the configured CA.",
            PresentTense = "presents a certificate from a CA that the exporter does not trust",
            PastTense = "presented a certificate from a CA that the exporter did not trust",
            State = EndpointState.TlsError,
            Kind = CauseKind.ExporterSide,
            Condition = WhenProblemIs(ConnectionProblem.CertificateUntrusted),
            StepRunbook = AlertCatalog.CertificateExpiringPage.Name,
            IsMatchedByRules = true,
            StepTemplate = "Correct the exporter's credentials: set ca_file or --cacert to the CA of {endpoint}.",
        };

    public static readonly Cause TlsHandshakeFailed = new("tls_error", AlertCatalog.EndpointDown, RemediationAction.Investigate)
    {
        PresentTense = "fails the TLS handshake",
        PastTense = "failed the TLS handshake",
        State = EndpointState.TlsError,
        StepTemplate = "Cause not determined. Inspect the TLS handshake of {endpoint} with openssl s_client.",
    };

    /// <summary>This is not a problem of the exporter, because other clients' logins likely fail too.</summary>
    public static readonly Cause LoginRejected = new("login_rejected", AlertCatalog.EndpointDown, RemediationAction.Investigate)
    {
        RequiredEvidence = "The login fails with an error other than a wrong password, a timeout or an unavailable cluster.",
        PresentTense = "rejects the exporter's login",
        PastTense = "rejected the exporter's login",
        State = EndpointState.Unauthorized,
        Condition = WhenProblemIs(ConnectionProblem.LoginRejected),
        FormatEvidence = static (endpoint, _) =>
            GetLatestFailures(endpoint).FirstOrDefault(last => last.Problem == ConnectionProblem.LoginRejected).Detail,
        StepTemplate = "Check the --auth-token setting of member {member}: with JWT, it needs a priv-key to issue tokens. Also check that "
            + "the exporter's etcd user has a password.",
    };

    public static readonly Cause NoUser =
        new("no_user", AlertCatalog.EndpointDown, RemediationAction.Reconfigure, RemediationTarget.Credentials)
        {
            RequiredEvidence = "etcd responds with \"user name is empty\".",
            PresentTense = "requires authentication, but the exporter has no user configured",
            PastTense = "required authentication, but the exporter had no user configured",
            State = EndpointState.Unauthorized,
            Kind = CauseKind.ExporterSide,
            Condition = static (endpoint, _) =>
                GetLatestFailures(endpoint).Any(last => last.Detail.StartsWith(EtcdErrors.UserEmpty, StringComparison.Ordinal)),
            StepTemplate = "Correct the exporter's credentials: {endpoint} requires a user. Set auth in the configuration file, or --user.",
        };

    public static readonly Cause UserRejected =
        new("unauthorized", AlertCatalog.EndpointDown, RemediationAction.Reconfigure, RemediationTarget.Credentials)
        {
            RequiredEvidence = "etcd rejects the login or denies permission.",
            PresentTense = "rejects the exporter's user",
            PastTense = "rejected the exporter's user",
            State = EndpointState.Unauthorized,
            Kind = CauseKind.ExporterSide,
            StepTemplate = "Correct the exporter's etcd user: check its name and password. Without a password, the user is the CN of the "
                + "client certificate. Do not restart etcd.",
        };

    public static readonly Cause SlowLogin = new("login_timeout", AlertCatalog.EndpointDown, RemediationAction.Investigate)
    {
        PresentTense = "does not complete the exporter's login in time",
        PastTense = "did not complete the exporter's login in time",
        ShortText = "login times out",
        State = EndpointState.Unknown,
        Kind = CauseKind.ExporterSide,
        Symptom = SymptomKind.Failure,
        Condition = static (endpoint, _) => endpoint.Probes.LoginFailure is not null,
        FormatEvidence = static (endpoint, _) => endpoint.Probes.LoginFailure?.Detail ?? "",
        StepTemplate = "Cause not determined. Check the CPU usage and limit of member {member}, and look for clients that log in for "
            + "every request. If neither explains it, check the disk of node {node}.",
    };

    public static readonly Cause LateResponsesToLogin = SlowLogin with
    {
        State = EndpointState.Unresponsive,
        Kind = CauseKind.General,
        Condition = static (endpoint, _) => endpoint.Probes is { LoginFailure: not null, HasLateResponses: true },
    };

    public static readonly Cause LoginStalled = SlowLogin with
    {
        Alert = AlertCatalog.EndpointWriteStalled,
        State = EndpointState.WriteStalled,
        Kind = CauseKind.General,
        StallLocations = [StallLocation.Undetermined],
        StepTemplate = "Cause not determined. Check the disk of node {node} (iostat -x, dmesg), because a stall also blocks logins. "
            + "Then check the CPU of member {member}, and look for clients that log in for every request.",
    };
}
