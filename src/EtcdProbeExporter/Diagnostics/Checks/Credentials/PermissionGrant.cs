using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Parsing;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Results;

namespace EtcdProbeExporter.Diagnostics.Checks.Credentials;

/// <summary>Describes the permission that a denied probe lacks, and the etcdctl command that grants it.</summary>
internal static class PermissionGrant
{
    private const string GrantStep = "Correct the exporter's etcd user: it needs {permission}. As etcd's root user, run: {command}";

    /// <summary>Returns the step that grants the permission if a probe was denied, or else null. Status needs root, not a prefix.</summary>
    public static string? FindStepTemplate(IEnumerable<OperationSnapshot> operations) =>
        operations.Any(o => o is { Operation: not ProbeOperation.Status, Last.Failure: FailureReason.PermissionDenied })
            ? GrantStep
            : null;

    public static string Describe(ProbeAccess access) =>
        $"{GetPermission(access)} on the key prefix {QuotedText.QuoteIfNeeded(access.KeyPrefix)}";

    /// <summary>Returns one line for a POSIX shell. It also works if the role or the user of a certificate already exists.</summary>
    public static string FormatCommand(ProbeAccess access)
    {
        var user = FormatArgument(access.User, "PROBE_USER");
        var prefix = FormatArgument(access.KeyPrefix, "KEY_PREFIX");
        var role = GetRole(access);
        return (access.IsCertificateUser ? $"etcdctl user add --no-password {user}; " : "")
            + $"etcdctl role add {role}; etcdctl role grant-permission --prefix=true {role} {GetPermission(access)} {prefix}"
            + $" && etcdctl user grant-role {user} {role}";
    }

    /// <summary>
    /// The command adds a role of its own, because the user's other roles are unknown and may be shared. Each permission has its own role,
    /// because a grant replaces the role's permission for the same keys (etcd server/auth/store.go, RoleGrantPermission).
    /// </summary>
    private static string GetRole(ProbeAccess access) => access.NeedsWrite ? "etcd-probe" : "etcd-probe-read";

    private static string GetPermission(ProbeAccess access) => access.NeedsWrite ? "readwrite" : "read";

    // A value that is unknown or unprintable becomes a variable, so that the command fails until the operator sets it.
    private static string FormatArgument(string? value, string variable)
    {
        if (value is null || Shell.Quote(value) is not { } quoted)
        {
            return $"-- \"${{{variable}:?}}\"";
        }

        return value.StartsWith('-') ? $"-- {quoted}" : quoted;
    }
}
