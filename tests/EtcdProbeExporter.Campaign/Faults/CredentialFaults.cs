using EtcdProbeExporter.Campaign.Clusters;
using EtcdProbeExporter.Campaign.Exporters;
using EtcdProbeExporter.Campaign.Truth;

namespace EtcdProbeExporter.Campaign.Faults;

/// <summary>Faults that rotate certificates and passwords, or enable authentication.</summary>
internal static class CredentialFaults
{
    public static IReadOnlyList<Fault> All { get; } =
    [
        new("client certificate rotated", 2, s => CertificateAsync(s, () => s.Cluster.Identity.RotateCertificate()))
        {
            Securities = [Security.Tls],
            Momentary = true,
        },
        new("server certificates rotated", 2, s => CertificateAsync(s, () => s.Cluster.Identity.RotateServerCertificates()))
        {
            Securities = [Security.Tls],
            Momentary = true,
        },
        new("peer certificates expiring", 2, PeersEndAsync)
        {
            EndsPeerCertificates = true,
            Alone = true,
            Alerts = new Alerts(["EtcdCertificateExpiring"], [], []),
        },
        new("password rotated", 3, PasswordAsync)
        {
            Securities = [Security.Auth],
            Momentary = true,
            // etcd has the new password a few seconds before the exporter does.
            Alerts = new Alerts([], ["EtcdClusterWritesFailing", "EtcdClusterReadsFailing", "EtcdWriteErrorBudgetBurn"], []),
        },
        new("auth enabled", 2, EnableAsync)
        {
            Securities = [Security.Plain],
            Alone = true,
            DemandsLogin = true,
            Alerts = new Alerts(
                [], ["EtcdClusterWritesFailing", "EtcdClusterReadsFailing", "EtcdWriteErrorBudgetBurn"], ["EtcdEndpointDown"]),
        },
    ];

    // The certificates are short-lived from the start. The exporter checks them a few seconds after it identifies the members.
    private static async Task<Repair> PeersEndAsync(Scene scene)
    {
        var endpoints = scene.Cluster.Members.Select(m => $"{LookReader.PeerCertificateEnds} {scene.EndpointOf(m)}");
        if (scene.Cluster.PeerCertificatesEnd) // The automated operator may already have renewed them.
        {
            scene.Leave(new Ailment(Place.PeerCertificate, null, () => Task.CompletedTask, scene.Cluster.RenewPeerCertificatesAsync));
        }

        return await scene.TroubleAsync(TimeSpan.FromSeconds(10) + (3 * scene.Bound), [.. endpoints]);
    }

    // Restarts a member after the rotation to force a handshake with the new certificate.
    private static async Task<Repair> CertificateAsync(Scene scene, Action rotate)
    {
        rotate();
        var member = scene.Take();
        var repair = await scene.HoldAsync(
            member,
            scene.On(member, [.. States.Dead, .. States.NoLeader]) with { Demanded = false, Part = Part.Either },
            member.KillAsync,
            () => ProcessFaults.StartAsync(member));
        await repair();
        return () => Task.CompletedTask;
    }

    private static async Task<Repair> PasswordAsync(Scene scene)
    {
        var write = new Action(() => { });
        var finish = await scene.Ledger.HoldAsync(
            [.. scene.Cluster.Members.Select(m => scene.On(m, [.. States.Healthy, .. States.Refused]) with { Demanded = false })],
            async () => write = await scene.Cluster.Identity.RotatePasswordAsync(scene.Cluster),
            async () =>
            {
                await Task.Delay(TimeSpan.FromSeconds(3 * scene.Random.NextDouble()));
                write();
            });
        await finish();
        return () => Task.CompletedTask;
    }

    private static async Task<Repair> EnableAsync(Scene scene)
    {
        // The fault ends when authentication is disabled again or the exporter is given credentials.
        scene.Leave(new Ailment(Place.Credentials, null, () => Task.CompletedTask, scene.ConfigureExporterAsync));
        var finish = await scene.Ledger.HoldAsync(
            [.. scene.Cluster.Members.Select(m => scene.On(m, States.Refused))],
            scene.Cluster.EnableAuthAsync,
            async () =>
            {
                await scene.Cluster.EtcdctlAsync(["auth", "disable"]);
                scene.Cluster.Identity.AuthIsOn = false;
            });
        return () => finish();
    }
}
