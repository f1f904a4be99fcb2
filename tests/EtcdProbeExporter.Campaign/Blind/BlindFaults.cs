using EtcdProbeExporter.Campaign.Clusters;
using EtcdProbeExporter.Campaign.Faults;
using EtcdProbeExporter.Campaign.Truth;

namespace EtcdProbeExporter.Campaign.Blind;

/// <summary>
/// The fault catalog plus the faults that only the remediation test uses, because no accepted states are defined for them.
/// </summary>
internal static class BlindFaults
{
    private const string Rolling = "rolling restart with last member left down";

    public static IReadOnlyList<Fault> All { get; } =
    [
        .. Catalogue.All,
        new(Rolling, 1, RollAsync) { LeastMembers = 3, GoesOn = true },
        new("log output blocked", 1, LogUnreadAsync),
        new("server certificate expired", 1, CertificateEndsAsync) { Securities = [Security.Tls] },
        new("client certificate expired", 1, OwnCertificateEndsAsync) { Securities = [Security.Tls] },
        new("exporter password outdated", 1, PasswordAsync) { Securities = [Security.Auth] },
    ];

    private static async Task<Repair> RollAsync(Scene scene)
    {
        var members = scene.Cluster.Members.ToList();
        foreach (var member in members)
        {
            scene.Ledger.Note($"{Rolling}: {member.Name}");
            var repair = await scene.HoldAsync(
                member,
                scene.On(member, States.Dead),
                member.StopAsync,
                () => ProcessFaults.StartAsync(member));
            if (member == members[^1])
            {
                return repair;
            }

            await repair();
            // Simulate an operator who checks that the member is back.
            await Task.Delay(TimeSpan.FromSeconds(2 + (4 * scene.Random.NextDouble())));
        }

        return () => Task.CompletedTask;
    }

    // An expired certificate has no effect until a new connection is opened, so the member is restarted.
    private static async Task<Repair> CertificateEndsAsync(Scene scene)
    {
        var (member, identity) = (scene.Take(), scene.Cluster.Identity);
        var site = scene.Cluster.SiteOf(member);
        return await scene.HoldAsync(
            member,
            scene.On(member, States.Dead),
            async () =>
            {
                identity.RotateServerCertificates(site, DateTimeOffset.UtcNow.AddMinutes(-5));
                await member.KillAsync();
                member.Start();
            },
            () =>
            {
                identity.RotateServerCertificates(site);
                return Task.CompletedTask;
            },
            Place.Certificate);
    }

    private static Task<Repair> OwnCertificateEndsAsync(Scene scene)
    {
        scene.Cluster.Identity.RotateCertificate(DateTimeOffset.UtcNow.AddMinutes(-5));
        return Task.FromResult(scene.Leave(new Ailment(Place.ClientCertificate, null, () => Task.CompletedTask, () =>
        {
            scene.Cluster.Identity.RotateCertificate();
            return Task.CompletedTask;
        })));
    }

    private static async Task<Repair> PasswordAsync(Scene scene)
    {
        var tell = await scene.Cluster.Identity.RotatePasswordAsync(scene.Cluster);
        return scene.Leave(new Ailment(Place.Credentials, null, () => Task.CompletedTask, () =>
        {
            tell();
            return Task.CompletedTask;
        }));
    }

    // The member blocks on the next line of log output. A compaction makes it write one.
    private static async Task<Repair> LogUnreadAsync(Scene scene)
    {
        var member = scene.Take();
        return await scene.HoldAsync(
            member,
            scene.On(member, States.Silent),
            async () =>
            {
                await member.ReadLogAsync(read: false);
                await DataFaults.CompactNowAsync(scene);
            },
            () => member.ReadLogAsync(read: true),
            Place.LogReader);
    }
}
