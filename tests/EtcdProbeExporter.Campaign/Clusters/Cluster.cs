using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Campaign.Clusters;

/// <summary>A real etcd cluster built from a plan. Members can be added, removed and upgraded.</summary>
internal sealed class Cluster : IAsyncDisposable
{
    private readonly List<EtcdMember> _members = [];
    private readonly Dictionary<EtcdMember, Site> _sites = [];
    private readonly Network? _network;
    private readonly PeerCertificates? _peerCertificates;
    private int _named;

    private Cluster(ClusterPlan plan, Network? network)
    {
        (Plan, _network, Identity) = (plan, network, new Identity(plan.Security, plan.Habits.HasFlag(SiteHabits.IssuingCa)));
        _peerCertificates = plan.EndsPeerCertificates ? new PeerCertificates() : null;
        var root = Directory.Exists("/dev/shm") ? "/dev/shm" : Path.GetTempPath();
        DataFolder = Directory.CreateDirectory(Path.Combine(root, "etcd-probe-faults-" + Guid.NewGuid().ToString("N"))).FullName;
    }

    public ClusterPlan Plan { get; }

    public Identity Identity { get; }

    public string DataFolder { get; }

    public Network Network => _network ?? throw new InvalidOperationException("this cluster has no network namespaces");

    public IReadOnlyList<EtcdMember> Members => _members;

    public static async Task<Cluster> StartAsync(ClusterPlan plan)
    {
        var cluster = new Cluster(plan, plan.Namespaced ? await Network.CreateAsync() : null);
        try
        {
            var sites = new List<Site>();
            foreach (var _ in plan.Releases)
            {
                sites.Add(await cluster.NewSiteAsync());
            }

            var peers = string.Join(',', sites.Select((s, i) => $"m{i}={s.PeerUrl}"));
            foreach (var (site, release) in sites.Zip(plan.Releases))
            {
                cluster._members.Add(cluster.NewMember(cluster.NextName(), site, EtcdRelease.Of(release), peers, isNew: true));
            }

            cluster._members.ForEach(m => m.Start());
            await cluster.EventuallyAsync(["endpoint", "health"]);
            if (plan.Security == Security.Auth)
            {
                await cluster.EnableAuthAsync();
            }

            return cluster;
        }
        catch (Exception e)
        {
            var logs = string.Join('\n', cluster._members.Select(m => $"--- {m.Name}\n{m.Log}"));
            await cluster.DisposeAsync();
            throw new InvalidOperationException($"{plan} did not start: {e.Message}\n{logs[..Math.Min(logs.Length, 20_000)]}", e);
        }
    }

    /// <summary>Runs etcdctl and returns its output.</summary>
    /// <param name="arguments">The etcdctl arguments.</param>
    /// <param name="member">The member to connect to, or null for all running members.</param>
    /// <param name="input">The standard input, or null for none.</param>
    public Task<string> EtcdctlAsync(IReadOnlyList<string> arguments, EtcdMember? member = null, string? input = null)
    {
        var endpoints = string.Join(',', (member is null ? _members.Where(m => m.Runs) : [member]).Select(Url));
        string[] command = [(member ?? _members[0]).Release.Etcdctl, "--endpoints", endpoints, .. Identity.Etcdctl, .. arguments];
        string[] all = input is null ? command : ["sh", "-c", "printf '%s\\n' \"$0\" | \"$@\"", input, .. command];
        return RunningProcess.RunAsync(all[0], all[1..], new Dictionary<string, string> { ["ETCDCTL_API"] = "3" });
    }

    /// <summary>Retries an etcdctl command until it succeeds. etcd rejects many requests during elections and just after startup.</summary>
    public async Task<string> EventuallyAsync(IReadOnlyList<string> arguments, EtcdMember? member = null)
    {
        var answer = "";
        var error = "";
        await Condition.EventuallyAsync(
            async () =>
            {
                try
                {
                    answer = await EtcdctlAsync(arguments, member);
                    return true;
                }
                catch (InvalidOperationException e)
                {
                    error = e.Message;
                    return false;
                }
            },
            TimeSpan.FromSeconds(45),
            $"etcdctl {string.Join(' ', arguments)}: {error}");
        return answer;
    }

    public async Task EnableAuthAsync()
    {
        foreach (var command in Identity.AuthCommands)
        {
            // Use the oldest release, because 3.4 reads a password written by 3.5 as empty.
            await EventuallyAsync(command, _members[0]);
        }

        Identity.AuthIsOn = true;
    }

    public bool PeerCertificatesEnd => _peerCertificates is { AreRenewed: false };

    /// <summary>Renews the peer certificates. Members load them on the next connection.</summary>
    public Task RenewPeerCertificatesAsync()
    {
        _peerCertificates!.Renew();
        return Task.CompletedTask;
    }

    public string Url(EtcdMember member) => $"{Identity.Scheme}://{member.Endpoint}";

    public string PeerUrl(EtcdMember member) => _sites[member].PeerUrl;

    public string DataOf(EtcdMember member) => Path.Combine(DataFolder, member.Name);

    /// <summary>The name=url pairs of all members, in the format of --initial-cluster.</summary>
    public string InitialCluster => string.Join(',', _members.Select(m => $"{m.Name}={PeerUrl(m)}"));

    public async Task<Site> NewSiteAsync()
    {
        var site = _network is null ? Site.OnLoopback() : await _network.AddSiteAsync();
        site = site with { PeerScheme = _peerCertificates is null ? "http" : "https" };
        return Plan.RelaysPeers ? site with { PeerWay = new Relay(RelayMode.Forward, site.PeerPort) } : site;
    }

    public string NextName() => $"m{_named++}";

    /// <summary>Creates a member for an existing cluster. The caller must add it to etcd's member list and start it.</summary>
    public EtcdMember Join(string name, Site site, EtcdRelease release)
    {
        var peers = string.Join(',', new[] { InitialCluster, $"{name}={site.PeerUrl}" }.Where(p => p.Length > 0));
        var member = NewMember(name, site, release, peers, isNew: false);
        _members.Add(member);
        return member;
    }

    /// <summary>Returns the current member that matches, or else the last former member that did.</summary>
    public EtcdMember? At(Predicate<EtcdMember> serves) => _members.Find(serves) ?? _sites.Keys.LastOrDefault(m => serves(m));

    public Site SiteOf(EtcdMember member) => _sites[member];

    public void Forget(EtcdMember member) => _members.Remove(member);

    public async ValueTask DisposeAsync()
    {
        foreach (var member in _sites.Keys)
        {
            await member.DisposeAsync();
        }

        foreach (var way in _sites.Values.Select(s => s.PeerWay).OfType<Relay>())
        {
            await way.DisposeAsync();
        }

        Directory.Delete(DataFolder, recursive: true);
        if (_network is not null)
        {
            await _network.DisposeAsync();
        }

        Identity.Dispose();
        _peerCertificates?.Dispose();
    }

    private static IEnumerable<string> ArgumentsOf(SiteHabits habits) =>
    [
        .. habits.HasFlag(SiteHabits.NoFsync) ? (string[])["--unsafe-no-fsync"] : [],
        .. habits.HasFlag(SiteHabits.NoQuota) ? (string[])["--quota-backend-bytes=-1"] : [],
    ];

    private EtcdMember NewMember(string name, Site site, EtcdRelease release, string peers, bool isNew)
    {
        var client = $"{Identity.Scheme}://{site.Host}:{site.ClientPort}";
        var peer = $"{site.PeerScheme}://{site.PeerHost}:{site.PeerPort}";
        var advertised = Plan.Habits.HasFlag(SiteHabits.AdvertisesLocalhost) ? $"http://localhost:{site.ClientPort}" : client;
        var data = Path.Combine(DataFolder, name);
        var member = new EtcdMember(release, name, site.ClientPort, site.PeerPort, data,
        [
            "--name", name, "--data-dir", data, "--listen-client-urls", client, "--advertise-client-urls", advertised,
            "--listen-peer-urls", peer, "--initial-advertise-peer-urls", site.PeerUrl,
            "--initial-cluster", peers, "--initial-cluster-state", isNew
                ? "new"
                : "existing", "--initial-cluster-token", Path.GetFileName(DataFolder),
            "--logger", "zap", "--log-outputs", "stderr", .. Identity.ServerArguments(site),
            .. _peerCertificates?.Arguments(name, site) ?? [], .. Plan.Arguments, .. ArgumentsOf(Plan.Habits),
        ])
        { Host = site.Host, Namespace = site.Namespace };
        _sites[member] = site;
        return member;
    }
}
