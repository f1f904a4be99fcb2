using System.Globalization;
using System.Text.Json;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.Harness.Etcd;

/// <summary>Runs a real etcd cluster on loopback with temporary data directories.</summary>
internal sealed class EtcdCluster : IAsyncDisposable
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(30);

    private readonly string _dataDirectory;
    private readonly List<EtcdMember> _members = [];

    private EtcdCluster(EtcdRelease release, string data)
    {
        Release = release;
        _dataDirectory = data;
    }

    public EtcdRelease Release { get; }

    /// <summary>The directory that contains one data directory per member, named after the member.</summary>
    public string DataDirectory => _dataDirectory;

    public IReadOnlyList<EtcdMember> Members => _members;

    public string Endpoints => string.Join(',', _members.Select(m => m.Endpoint));

    /// <param name="members">The number of members.</param>
    /// <param name="arguments">Additional arguments for every member.</param>
    /// <param name="scheme">The client URL scheme, http or https. For https, the arguments must specify the certificates.</param>
    /// <param name="release">The name of the release, or null for the release under test.</param>
    /// <param name="advertise">Maps a member's client URL to the URLs that it advertises. By default, it advertises that URL.</param>
    public static async Task<EtcdCluster> StartAsync(
        int members = 3, IReadOnlyList<string>? arguments = null, string scheme = "http", string? release = null,
        Func<string, string>? advertise = null)
    {
        var data = TestDataDirectory.Create().FullName;
        var cluster = new EtcdCluster(release is null ? EtcdRelease.UnderTest : EtcdRelease.Get(release), data);
        var ports = Enumerable.Range(0, members).Select(_ => (Client: Ports.Next(), Peer: Ports.Next())).ToList();
        var peerScheme = arguments?.Contains("--peer-cert-file") == true ? "https" : "http";
        var peers = string.Join(',', ports.Select((p, i) => $"m{i}={peerScheme}://127.0.0.1:{p.Peer}"));
        for (var i = 0; i < members; i++)
        {
            var client = $"{scheme}://127.0.0.1:{ports[i].Client}";
            var peer = $"{peerScheme}://127.0.0.1:{ports[i].Peer}";
            cluster._members.Add(new EtcdMember(cluster.Release, $"m{i}", ports[i].Client, ports[i].Peer, Path.Combine(data, $"m{i}"),
            [
                "--name", $"m{i}", "--data-dir", Path.Combine(data, $"m{i}"),
                "--listen-client-urls", client, "--advertise-client-urls", advertise?.Invoke(client) ?? client,
                "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
                "--initial-cluster", peers, "--initial-cluster-state", "new", "--initial-cluster-token", Path.GetFileName(data),
                "--logger", "zap", "--log-outputs", "stderr",
                .. arguments ?? [],
            ]));
        }

        try
        {
            cluster._members.ForEach(m => m.Start());
            if (scheme == "http")
            {
                await cluster.WaitForLeaderAsync();
            }
            else
            {
                // Status cannot be queried without a certificate, so wait for the log message instead. A member that is frozen before it
                // listens would refuse connections.
                await Condition.EventuallyAsync(
                    () => Task.FromResult(cluster._members.All(m => m.Log.Contains("serving client traffic", StringComparison.Ordinal))),
                    StartTimeout,
                    "every member serves clients");
            }

            // Disposing the cluster kills its members, so the detector finishes then at the latest.
            var elections = new UnexpectedElectionDetector([.. cluster._members]);
            cluster._members.ForEach(m => m.BeforeFault = elections.Finish);
            return cluster;
        }
        catch (Exception e)
        {
            var logs = string.Join('\n', cluster._members.Select(m => $"--- {m.Name}\n{m.Log}"));
            await cluster.DisposeAsync();
            throw new InvalidOperationException($"{cluster.Release} did not start: {e.Message}\n{logs}", e);
        }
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
            StartTimeout,
            "a quorum agrees on a leader");
        return found!;
    }

    public async Task<EtcdMember> GetFollowerAsync()
    {
        var leader = await WaitForLeaderAsync();
        return _members.First(m => m != leader);
    }

    /// <summary>Adds a learner to the running cluster and starts it. The caller disposes it.</summary>
    public async Task<EtcdMember> AddLearnerAsync()
    {
        var name = $"m{_members.Count}";
        var peers = _members.Select(m => (m.Name, m.PeerPort)).ToList();
        return await JoinAsync(name, Ports.Next(), Ports.Next(), peers, "--learner");
    }

    /// <summary>Removes a stopped member and starts a new one with the same name and addresses and an empty data directory.</summary>
    public async Task<EtcdMember> ReplaceAsync(EtcdMember member)
    {
        var others = _members.Where(m => m != member).ToList();
        using var list = JsonDocument.Parse(
            await EtcdctlAsync(["member", "list", "-w", "json"], string.Join(',', others.Select(m => m.Endpoint))));
        var id = list.RootElement.GetProperty("members").EnumerateArray().Single(m => m.GetProperty("name").GetString() == member.Name)
            .GetProperty("ID").GetUInt64();
        await EtcdctlAsync(["member", "remove", id.ToString("x", CultureInfo.InvariantCulture)], others[0].Endpoint);
        Directory.Delete(Path.Combine(_dataDirectory, member.Name), recursive: true);
        var index = _members.IndexOf(member);
        _members.RemoveAt(index);
        var joined = await JoinAsync(member.Name, member.ClientPort, member.PeerPort, [.. others.Select(m => (m.Name, m.PeerPort))]);
        _members.Insert(index, joined);
        return joined;
    }

    private async Task<EtcdMember> JoinAsync(
        string name, int clientPort, int peerPort, IReadOnlyList<(string Name, int PeerPort)> others, params string[] arguments)
    {
        var (client, peer) = ($"http://127.0.0.1:{clientPort}", $"http://127.0.0.1:{peerPort}");
        var added = "";
        await Condition.EventuallyAsync(
            async () =>
            {
                try
                {
                    added = await EtcdctlAsync(["member", "add", name, .. arguments, "--peer-urls", peer, "-w", "json"]);
                    return true;
                }
                catch (InvalidOperationException)
                {
                    return false; // etcd returns "unhealthy cluster" for a few seconds after startup.
                }
            },
            StartTimeout,
            $"{name} is added to the cluster");
        using var json = JsonDocument.Parse(added);
        var id = json.RootElement.GetProperty("member").GetProperty("ID").GetUInt64();
        var peers = string.Join(',', others.Select(m => $"{m.Name}=http://127.0.0.1:{m.PeerPort}").Append($"{name}={peer}"));
        var data = Path.Combine(_dataDirectory, name);
        var member = new EtcdMember(Release, name, clientPort, peerPort, data,
        [
            "--name", name, "--data-dir", data, "--listen-client-urls", client, "--advertise-client-urls", client,
            "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
            "--initial-cluster", peers, "--initial-cluster-state", "existing", "--logger", "zap", "--log-outputs", "stderr",
        ])
        { MemberId = id.ToString("x", CultureInfo.InvariantCulture) };
        member.Start();
        return member;
    }

    /// <summary>Runs the etcdctl of the same release against the given endpoints, or against all members by default.</summary>
    public Task<string> EtcdctlAsync(IReadOnlyList<string> arguments, string? endpoints = null) => RunningProcess.RunAsync(
        Release.Etcdctl, ["--endpoints", endpoints ?? Endpoints, .. arguments], new Dictionary<string, string> { ["ETCDCTL_API"] = "3" });

    /// <summary>
    /// Returns the revision that a member reports through the JSON gateway, or null if it does not respond within one second.
    /// </summary>
    public static async Task<long?> TryGetRevisionAsync(EtcdMember member)
    {
        var status = await GetStatusAsync(member);
        return status.Id is null ? null : status.Revision;
    }

    /// <summary>Returns the decimal ID that a member reports for itself, or null if it does not respond within one second.</summary>
    public static async Task<string?> GetMemberIdAsync(EtcdMember member)
    {
        var status = await GetStatusAsync(member);
        return status.Id;
    }

    /// <summary>Returns the store revision that the leader reports.</summary>
    public async Task<long> GetRevisionAsync()
    {
        var status = await GetStatusAsync(await WaitForLeaderAsync());
        return status.Revision;
    }

    /// <summary>Returns the leader's term. The term increases with every election, even if the same member wins.</summary>
    public async Task<long> GetTermAsync()
    {
        var status = await GetStatusAsync(await WaitForLeaderAsync());
        return status.Term;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var member in _members)
        {
            await member.DisposeAsync();
        }

        Directory.Delete(_dataDirectory, recursive: true);
    }

    private static async Task<(EtcdMember Member, string? Id, string? Leader, long Revision, long Term)> GetStatusAsync(EtcdMember member)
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
                .GetString(), GetHeaderValue("revision"), GetHeaderValue("raft_term"));
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException or JsonException or KeyNotFoundException)
        {
            return (member, null, null, 0, 0); // The member is still starting, or a fault has been injected.
        }
    }
}
