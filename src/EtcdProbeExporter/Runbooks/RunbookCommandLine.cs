using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Configuration.Settings;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Runbooks;

/// <summary>
/// Builds the command line that prints a finding's runbook with the cluster's own addresses. It is meant to be pasted into the shell that
/// ran <c>check</c>. It never includes a password, because the runbook does not need one.
/// </summary>
internal static class RunbookCommandLine
{
    public const string KeyPrefixFlag = "--key-prefix";

    /// <param name="state">The state of the same cluster, which also includes discovered endpoints.</param>
    public static string Build(Finding finding, ClusterState state, ClusterConfiguration cluster)
    {
        var tls = cluster.Tls;
        var addresses = state.Endpoints.Select(e => e.Probes.Address).ToList();

        // If any TLS flag is given, an address without a scheme means https.
        var isPlaintext = addresses.TrueForAll(a => !a.IsTls) && tls.CaFile is null && tls.CertFile is null && !tls.InsecureSkipVerify;
        var endpoints = addresses.Select(a => FormatEndpoint(a, isPlaintext));
        (string Flag, string? Value)[] flags =
        [
            (ClusterSettings.Endpoints.Flag!, string.Join(',', endpoints)),
            (TlsSettings.CaFile.Flag!, tls.CaFile),
            (TlsSettings.CertFile.Flag!, tls.CertFile),
            (TlsSettings.KeyFile.Flag!, tls.KeyFile),
            (AuthSettings.Username.Flag!, cluster.Auth?.Username),
            (KeyPrefixFlag, cluster.Probe.KeyPrefix == ProbeAccess.Default.KeyPrefix ? null : cluster.Probe.KeyPrefix),
            ("--endpoint", finding.Endpoint),
        ];
        var arguments = flags.Select(flag => (flag.Flag, Value: flag.Value is null ? null : Shell.Quote(flag.Value)))
            .Where(flag => flag.Value is not null).Select(flag => $" {flag.Flag} {flag.Value}");
        return $"etcd-probe-exporter runbook {finding.Runbook}{string.Concat(arguments)}"
            + (tls.InsecureSkipVerify ? $" {TlsSettings.InsecureSkipVerify.Flag}" : "");
    }

    private static string FormatEndpoint(EndpointAddress endpoint, bool isPlaintext)
    {
        var address = isPlaintext ? endpoint.Authority : endpoint.ToString();
        return endpoint.Name is null ? address : $"{endpoint.Name}={address}";
    }
}
