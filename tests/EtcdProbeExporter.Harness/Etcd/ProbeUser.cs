namespace EtcdProbeExporter.Harness.Etcd;

/// <summary>The least-privilege etcd user that the manual recommends for the exporter.</summary>
internal static class ProbeUser
{
    public const string Credentials = "prober:secret";

    /// <summary>The etcdctl commands that create this user and root, and enable authentication.</summary>
    public static readonly string[][] SetupCommands =
    [
        ["user", "add", "root:root"], ["role", "add", "root"], ["user", "grant-role", "root", "root"],
        ["role", "add", "probe"], ["role", "grant-permission", "probe", "--prefix=true", "readwrite", "/etcd-probe/"],
        ["user", "add", Credentials], ["user", "grant-role", "prober", "probe"], ["auth", "enable"],
    ];

    /// <summary>The etcdctl command that takes the role away again.</summary>
    public static readonly string[] RevokeCommand = ["--user", "root:root", "user", "revoke-role", "prober", "probe"];
}
