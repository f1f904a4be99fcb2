using EtcdProbeExporter.Harness.Etcd;
using Etcdserverpb;

namespace EtcdProbeExporter.Harness.Load;

/// <summary>Keeps a member busy with the password hashes of clients that log in for every request.</summary>
internal static class LoginLoad
{
    /// <summary>With these clients, the Go scheduler delays other requests by about a second, which is busy but not unresponsive.</summary>
    private const int Clients = 24;

    /// <summary>Enables authentication with only the user root:secret.</summary>
    public static async Task EnableAuthAsync(EtcdCluster etcd)
    {
        foreach (var command in new[] { "user add root:secret", "role add root", "user grant-role root root", "auth enable" })
        {
            await etcd.EtcdctlAsync(["--command-timeout=30s", .. command.Split(' ')]);
        }
    }

    public static GrpcLoad Start(EtcdMember member) =>
        new([member], Clients, "Auth/Authenticate", new AuthenticateRequest { Name = "root", Password = "secret" });
}
