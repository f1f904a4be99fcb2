using System.Globalization;
using System.Text.Json;
using EtcdProbeExporter.Harness.Faults;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.Harness.Etcd;

/// <summary>Runs a real etcd cluster with temporary data directories, on loopback or in network namespaces.</summary>
internal class EtcdCluster : IAsyncDisposable
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(60);

    /// <summary>A busy machine can delay the leader for etcd's default of one second. A longer timeout delays the first election.</summary>
    private static readonly string[] LongElectionTimeout = ["--election-timeout=5000"];

    /// <summary>A busy machine can exceed etcdctl's defaults of 2s and 5s. A command's own flags override these.</summary>
    private static readonly string[] LongEtcdctlTimeouts = ["--dial-timeout=20s", "--command-timeout=20s"];

    private readonly ClusterOptions _options;
    private readonly List<EtcdMember> _members = [];
    private readonly Dictionary<EtcdMember, MemberNode> _nodes = []; // Includes former members.
    private readonly NamespaceNetwork? _network;
    private int _nextMemberIndex;

    protected EtcdCluster(ClusterOptions options) => (_options, _network) = (options, options.UsesNamespaces ? new() : null);

    public EtcdRelease Release => _options.Releases[0];

    /// <summary>The directory that contains one data directory per member, named after the member.</summary>
    public string DataDirectory { get; } = TestDataDirectory.Create().FullName;

    public NamespaceNetwork Network => _network ?? throw new InvalidOperationException("this cluster has no network namespaces");

    public IReadOnlyList<EtcdMember> Members => _members;

    public string Endpoints => string.Join(',', _members.Select(m => m.Endpoint));

    /// <summary>The name=url pairs of all members, in the format of --initial-cluster.</summary>
    public string InitialCluster => string.Join(',', _members.Select(m => $"{m.Name}={GetNode(m).PeerUrl}"));

    /// <summary>The arguments with which etcdctl authenticates.</summary>
    protected virtual IReadOnlyList<string> EtcdctlCredentials => [];

    private string[] EtcdctlTimeouts { get; init; } = [];

    /// <summary>Starts a cluster and waits until it serves clients. See <see cref="ClusterOptions"/> for the other parameters.</summary>
    /// <param name="release">The name of the release, or null for the release under test.</param>
    /// <param name="testsElections">Whether to keep etcd's election timeout. Otherwise, a busy machine causes no election.</param>
    public static async Task<EtcdCluster> StartAsync(
        int members = 3, IReadOnlyList<string>? arguments = null, string scheme = "http", string? release = null,
        Func<string, string>? advertise = null, bool usesNamespaces = false, bool testsElections = false, bool hasSimulatedDisks = false)
    {
        var releases = Enumerable.Repeat(release is null ? EtcdRelease.UnderTest : EtcdRelease.Get(release), members).ToList();
        var options = new ClusterOptions(releases, [.. testsElections || members == 1 ? [] : LongElectionTimeout, .. arguments ?? []])
        {
            Scheme = scheme,
            UsesPeerTls = arguments?.Contains("--peer-cert-file") == true,
            UsesNamespaces = usesNamespaces,
            HasSimulatedDisks = hasSimulatedDisks,
            Advertise = advertise,
        };
        var cluster = new EtcdCluster(options) { EtcdctlTimeouts = LongEtcdctlTimeouts };
        await cluster.InitializeAsync();
        return cluster;
    }

    /// <summary>Waits until a quorum agrees on a leader that also responds to status requests, and returns that member.</summary>
    public async Task<EtcdMember> WaitForLeaderAsync()
    {
        var found = await Condition.EventuallyAsync(
            async () =>
            {
                var statuses = await Task.WhenAll(_members.Select(GetStatusAsync));
                var leader = statuses.Where(t => t.Leader is not (null or "0")).GroupBy(t => t.Leader).MaxBy(g => g.Count());
                return leader is not null && leader.Count() > _members.Count / 2
                    ? statuses.FirstOrDefault(t => t.Id == leader.Key).Member
                    : null;
            },
            m => m is not null,
            WaitTimeout,
            "a quorum agrees on a leader");
        return found!;
    }

    public async Task MoveLeaderAsync(EtcdMember successor)
    {
        var id = ulong.Parse(await GetMemberIdAsync(successor), CultureInfo.InvariantCulture);
        if (await WaitForLeaderAsync() is var leader && leader != successor)
        {
            await EtcdctlAsync(["move-leader", id.ToString("x", CultureInfo.InvariantCulture)], leader.Endpoint);
        }
    }

    public async Task<EtcdMember> GetFollowerAsync()
    {
        var leader = await WaitForLeaderAsync();
        return _members.First(m => m != leader);
    }

    public MemberNode GetNode(EtcdMember member) => _nodes[member];

    public string GetDataDirectory(EtcdMember member) => Path.Combine(DataDirectory, member.Name);

    /// <summary>Returns the current member that matches, or else the last former member that did.</summary>
    public EtcdMember? FindMember(Predicate<EtcdMember> predicate) =>
        _members.Find(predicate) ?? _nodes.Keys.LastOrDefault(m => predicate(m));

    public string NextMemberName() => $"m{_nextMemberIndex++}";

    public async Task<MemberNode> CreateNodeAsync()
    {
        var node = _network is null ? MemberNode.CreateOnLoopback() : await _network.AddNodeAsync();
        return node with
        {
            PeerScheme = _options.UsesPeerTls ? "https" : "http",
            PeerRelay = _options.UsesPeerRelays ? new TcpRelay(RelayMode.Forward, node.PeerPort) : null,
        };
    }

    /// <summary>Creates a member for the running cluster. The caller must add it to etcd's member list and start it.</summary>
    public EtcdMember AddMember(string name, MemberNode node, EtcdRelease release) =>
        AddMember(name, node, release, $"{InitialCluster},{name}={node.PeerUrl}".TrimStart(','), "existing");

    /// <summary>Removes a member from <see cref="Members"/>, but not from etcd's member list.</summary>
    public void RemoveMember(EtcdMember member) => _members.Remove(member);

    /// <summary>Adds a learner to the running cluster and starts it. It is not one of the <see cref="Members"/>.</summary>
    public async Task<EtcdMember> AddLearnerAsync()
    {
        var learner = await JoinAsync(NextMemberName(), await CreateNodeAsync(), "--learner");
        RemoveMember(learner);
        return learner;
    }

    /// <summary>Adds a voting member to the running cluster and starts it.</summary>
    public Task<EtcdMember> AddVoterAsync(MemberNode node) => JoinAsync(NextMemberName(), node);

    /// <summary>Removes a stopped member and starts a new one with the same name and addresses and an empty data directory.</summary>
    public async Task<EtcdMember> ReplaceAsync(EtcdMember member)
    {
        RemoveMember(member);
        await RemoveFromMemberListAsync(member, _members[0]);
        Directory.Delete(GetDataDirectory(member), recursive: true);
        return await JoinAsync(member.Name, GetNode(member));
    }

    public async Task RemoveFromMemberListAsync(EtcdMember member, EtcdMember through)
    {
        using var list = JsonDocument.Parse(await EtcdctlAsync(["member", "list", "-w", "json"], through));
        var entry = list.RootElement.GetProperty("members").EnumerateArray().First(m => m.GetProperty("name").GetString() == member.Name);
        await WaitForEtcdctlAsync(["member", "remove", $"{entry.GetProperty("ID").GetUInt64():x}"], through);
    }

    /// <summary>Runs etcdctl against the given endpoints, or against all running members by default.</summary>
    public Task<string> EtcdctlAsync(IReadOnlyList<string> arguments, string? endpoints = null) =>
        RunEtcdctlAsync(_members[0], endpoints ?? string.Join(',', _members.Where(m => m.IsRunning).Select(m => m.Endpoint)), arguments);

    /// <summary>Runs the etcdctl of a member's release against that member.</summary>
    /// <param name="input">A line for the standard input, or null for none.</param>
    public Task<string> EtcdctlAsync(IReadOnlyList<string> arguments, EtcdMember member, string? input = null) =>
        RunEtcdctlAsync(member, member.Endpoint, arguments, input);

    /// <summary>Waits until an etcdctl command succeeds. etcd rejects many requests during elections and just after startup.</summary>
    public async Task<string> WaitForEtcdctlAsync(IReadOnlyList<string> arguments, EtcdMember? member = null)
    {
        var (_, output) = await Condition.EventuallyAsync(
            TryAsync, run => run.Succeeded, WaitTimeout, $"etcdctl {string.Join(' ', arguments)} succeeds");
        return output;

        async Task<(bool Succeeded, string Output)> TryAsync()
        {
            try
            {
                return (true, await (member is null ? EtcdctlAsync(arguments) : EtcdctlAsync(arguments, member)));
            }
            catch (InvalidOperationException e)
            {
                return (false, e.Message);
            }
        }
    }

    /// <summary>
    /// Returns the revision that a member reports through the JSON gateway, or null if it does not respond within one second.
    /// </summary>
    public static async Task<long?> TryGetRevisionAsync(EtcdMember member)
    {
        var status = await GetStatusAsync(member);
        return status.Id is null ? null : status.Revision;
    }

    /// <summary>Returns the decimal ID that a member reports for itself.</summary>
    public static async Task<string> GetMemberIdAsync(EtcdMember member)
    {
        var status = await WaitForStatusAsync(member);
        return status.Id!;
    }

    /// <summary>Returns the store revision that the leader reports.</summary>
    public async Task<long> GetRevisionAsync()
    {
        var status = await WaitForStatusAsync(await WaitForLeaderAsync());
        return status.Revision;
    }

    public virtual async ValueTask DisposeAsync()
    {
        foreach (var member in _nodes.Keys)
        {
            await member.DisposeAsync();
        }

        foreach (var relay in _nodes.Values.Select(node => node.PeerRelay).OfType<TcpRelay>().Distinct())
        {
            await relay.DisposeAsync();
        }

        await (_network?.DisposeAsync() ?? ValueTask.CompletedTask);
        Directory.Delete(DataDirectory, recursive: true);
    }

    /// <summary>Creates and starts the initial members. If that fails, it disposes the cluster and reports their log output.</summary>
    protected async Task InitializeAsync()
    {
        try
        {
            var nodes = new List<(string Name, MemberNode Node, EtcdRelease Release)>();
            foreach (var release in _options.Releases)
            {
                nodes.Add((NextMemberName(), await CreateNodeAsync(), release));
            }

            var peers = string.Join(',', nodes.Select(n => $"{n.Name}={n.Node.PeerUrl}"));
            nodes.ForEach(n => AddMember(n.Name, n.Node, n.Release, peers, "new"));
            await StartMembersAsync();
        }
        catch (Exception e)
        {
            var logs = string.Join('\n', _members.Select(m => $"--- {m.Name}\n{m.Log[Math.Max(0, m.Log.Length - 5000)..]}"));
            await DisposeAsync();
            throw new InvalidOperationException($"{Release} did not start: {e.Message}\n{logs}", e);
        }
    }

    /// <summary>Starts the initial members and waits until each serves clients, which it does only after an election.</summary>
    protected virtual async Task StartMembersAsync()
    {
        foreach (var member in _members.Where(_ => _options.HasSimulatedDisks))
        {
            member.Disk = await SimulatedDisk.CreateAsync(Path.Combine(DataDirectory, member.Name + ".latency"));
        }

        _members.ForEach(m => m.Start());
        await Condition.EventuallyAsync(
            () => Task.FromResult(_members.TrueForAll(m => m.Log.Contains("serving client traffic", StringComparison.Ordinal))),
            WaitTimeout,
            "every member serves clients");
    }

    /// <summary>Returns the arguments that differ between members, such as their certificates.</summary>
    protected virtual IEnumerable<string> CreateArguments(string name, MemberNode node) => [];

    private EtcdMember AddMember(string name, MemberNode node, EtcdRelease release, string peers, string clusterState)
    {
        var (client, data) = ($"{_options.Scheme}://{node.Host}:{node.ClientPort}", Path.Combine(DataDirectory, name));
        string[] arguments =
        [
            "--name", name, "--data-dir", data, "--logger", "zap", "--log-outputs", "stderr",
            "--listen-client-urls", client, "--advertise-client-urls", _options.Advertise?.Invoke(client) ?? client,
            "--listen-peer-urls", $"{node.PeerScheme}://{node.Host}:{node.PeerPort}", "--initial-advertise-peer-urls", node.PeerUrl,
            "--initial-cluster", peers, "--initial-cluster-state", clusterState, "--initial-cluster-token", Path.GetFileName(DataDirectory),
            .. CreateArguments(name, node), .. _options.Arguments,
        ];
        var member = new EtcdMember(release, name, node.ClientPort, node.PeerPort, data, arguments)
        {
            Host = node.Host,
            Namespace = node.Namespace,
        };
        _nodes[member] = node;
        _members.Add(member);
        return member;
    }

    private async Task<EtcdMember> JoinAsync(string name, MemberNode node, params string[] arguments)
    {
        using var added = JsonDocument.Parse(
            await WaitForEtcdctlAsync(["member", "add", name, .. arguments, "--peer-urls", node.PeerUrl, "-w", "json"]));
        var member = AddMember(name, node, Release);
        member.MemberId = $"{added.RootElement.GetProperty("member").GetProperty("ID").GetUInt64():x}";
        member.Start();
        return member;
    }

    private Task<string> RunEtcdctlAsync(EtcdMember member, string endpoints, IReadOnlyList<string> arguments, string? input = null)
    {
        string[] command = [member.Release.Etcdctl, "--endpoints", endpoints, .. EtcdctlCredentials, .. EtcdctlTimeouts, .. arguments];
        command = input is null ? command : ["sh", "-c", "printf '%s\\n' \"$0\" | \"$@\"", input, .. command];
        return RunningProcess.RunAsync(command[0], command[1..], new Dictionary<string, string> { ["ETCDCTL_API"] = "3" });
    }

    private static Task<(EtcdMember Member, string? Id, string? Leader, long Revision)> WaitForStatusAsync(EtcdMember member) =>
        Condition.EventuallyAsync(() => GetStatusAsync(member), status => status.Id is not null, WaitTimeout, $"{member.Name} responds");

    /// <summary>The timeout is short, so that a frozen member does not hold up a poll of all members.</summary>
    private static async Task<(EtcdMember Member, string? Id, string? Leader, long Revision)> GetStatusAsync(EtcdMember member)
    {
        try
        {
            using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(1) };
            using var body = new StringContent("{}");
            using var response = await http.PostAsync(new Uri($"http://{member.Endpoint}/v3/maintenance/status"), body);
            using var json = JsonDocument.Parse(await response.Content.ReadAsStringAsync());
            var header = json.RootElement.GetProperty("header");
            long GetHeaderValue(string name) =>
                header.TryGetProperty(name, out var number) ? long.Parse(number.GetString()!, CultureInfo.InvariantCulture) : 0;
            return (member, header.GetProperty("member_id").GetString(), json.RootElement.GetProperty("leader")
                .GetString(), GetHeaderValue("revision"));
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException or JsonException or KeyNotFoundException)
        {
            return (member, null, null, 0); // The member is still starting, or a fault has been injected.
        }
    }
}
