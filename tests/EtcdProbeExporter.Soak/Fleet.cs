using System.Globalization;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Soak;

/// <summary>The clusters of a soak test: one for each common type of deployment, and one whose endpoints never respond.</summary>
internal sealed class Fleet : IAsyncDisposable
{
    private readonly List<IAsyncDisposable> _parts = [];

    public List<SoakCluster> Clusters { get; } = [];

    /// <summary>The clusters that have real members and can therefore be healthy.</summary>
    public IEnumerable<SoakCluster> Real => Clusters.Where(c => c.Etcd is not null);

    public static async Task<Fleet> StartAsync()
    {
        var fleet = new Fleet();
        try
        {
            await fleet.AddBehindRelayAsync();
            await fleet.AddDiscoveredAsync();
            await fleet.AddTlsAsync();
            await fleet.AddAuthAsync();
            fleet.AddDead();
            return fleet;
        }
        catch
        {
            await fleet.DisposeAsync();
            throw;
        }
    }

    /// <summary>Returns an exporter configuration that monitors the given clusters.</summary>
    public static string Yaml(IEnumerable<SoakCluster> clusters) => "clusters:\n" + string.Concat(clusters.Select(c => c.Yaml));

    public async ValueTask DisposeAsync()
    {
        foreach (var part in Enumerable.Reverse(_parts))
        {
            await part.DisposeAsync();
        }

        Clusters.ForEach(c => c.Files?.Dispose());
    }

    private async Task AddBehindRelayAsync()
    {
        var etcd = Add(await EtcdCluster.StartAsync(release: "3.5"));
        var relay = Add(new Relay(RelayMode.Forward, int.Parse(etcd.Members[2].Endpoint.Split(':')[1], CultureInfo.InvariantCulture)));
        List<string> endpoints = [etcd.Members[0].Endpoint, etcd.Members[1].Endpoint, relay.Endpoint];
        Clusters.Add(new SoakCluster("relayed", etcd, "") { Endpoints = endpoints, Probed = endpoints, Relay = relay });
    }

    private async Task AddDiscoveredAsync()
    {
        var etcd = Add(await EtcdCluster.StartAsync(release: "3.4"));
        Clusters.Add(new SoakCluster("discovered", etcd, "discover: true")
        {
            Endpoints = [etcd.Members[0].Endpoint],
            Probed = [.. etcd.Members.Select(m => m.Endpoint)],
        });
    }

    private async Task AddTlsAsync()
    {
        var files = new ClientFiles();
        var etcd = Add(await EtcdCluster.StartAsync(1, files.ServerArguments, "https", "3.5"));
        var settings = $$"""tls: { ca_file: {{files.CaFile}}, cert_file: {{files.CertFile}}, key_file: {{files.KeyFile}} }""";
        Clusters.Add(new SoakCluster("tls", etcd, settings)
        {
            Endpoints = [etcd.Members[0].Endpoint],
            Probed = [etcd.Members[0].Endpoint],
            Login = files.EtcdctlArguments,
            Files = files,
        });
    }

    private async Task AddAuthAsync()
    {
        var etcd = Add(await EtcdCluster.StartAsync(release: "3.5"));
        foreach (var command in new string[][]
        {
            ["user", "add", "root:root"], ["role", "add", "root"], ["user", "grant-role", "root", "root"],
            ["role", "add", "probe"], ["role", "grant-permission", "probe", "--prefix=true", "readwrite", "/etcd-probe/"],
            ["user", "add", "prober:secret"], ["user", "grant-role", "prober", "probe"], ["auth", "enable"],
        })
        {
            await etcd.EtcdctlAsync(command);
        }

        var password = Add(new ConfigurationFile("secret\n"));
        List<string> endpoints = [.. etcd.Members.Select(m => m.Endpoint)];
        Clusters.Add(new SoakCluster("auth", etcd, $$"""auth: { username: prober, password_file: {{password.Path}} }""")
        {
            Endpoints = endpoints,
            Probed = endpoints,
            Login = ["--user", "root:root"],
            Password = password,
        });
    }

    private void AddDead()
    {
        List<Relay> relays = [Add(new Relay(RelayMode.Refuse)), Add(new Relay(RelayMode.Close)), Add(new Relay(RelayMode.Silent))];
        List<string> endpoints = [.. relays.Select(r => r.Endpoint)];
        Clusters.Add(new SoakCluster("dead", null, "") { Endpoints = endpoints, Probed = endpoints });
    }

    private T Add<T>(T part)
        where T : IAsyncDisposable
    {
        _parts.Add(part);
        return part;
    }
}
