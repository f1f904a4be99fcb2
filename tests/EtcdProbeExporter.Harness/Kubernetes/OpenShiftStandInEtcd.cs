using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.Harness.Kubernetes;

/// <summary>
/// Runs three etcd members with OpenShift's flags, variables and ports (cluster-etcd-operator,
/// bindata/etcd/pod.gotpl.yaml and pkg/etcdenvvar). Each member binds to its own loopback address instead of all addresses.
/// </summary>
internal sealed class OpenShiftStandInEtcd : IAsyncDisposable
{
    private const string CipherSuites = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,"
        + "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,"
        + "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256,TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(90);

    private readonly DirectoryInfo _directory = TestDataDirectory.Create();

    public OpenShiftStandInEtcd()
    {
        // An allocated port number is unique among concurrent test runs, so it also makes a unique subnet.
        var subnet = Ports.Next();
        Members = [.. Enumerable.Range(0, 3).Select(i => CreateMember($"master-{i}", $"127.{subnet / 256}.{subnet % 256}.{11 + i}"))];
    }

    public IReadOnlyList<EtcdMember> Members { get; }

    public string Endpoints => string.Join(',', Members.Select(member => $"https://{member.Endpoint}"));

    public string CaBundle => GetPath("server-ca-bundle.crt");

    /// <summary>The path of the client key pair, without the extensions .crt and .key.</summary>
    public string Client => GetPath("etcd-client");

    public string GetPath(string name) => Path.Combine(_directory.FullName, name);

    public async Task StartAsync(OpenShiftStandInSigner signer)
    {
        await File.WriteAllTextAsync(CaBundle, signer.Pem);
        IssueCertificates(signer);
        foreach (var member in Members)
        {
            Start(member, "new", string.Join(',', Members.Select(m => $"{m.Name}=https://{m.Host}:2380")));
        }

        await WaitUntilHealthyAsync();
    }

    /// <summary>Issues the client, serving and peer certificates.</summary>
    public void IssueCertificates(OpenShiftStandInSigner signer)
    {
        signer.Issue(Client);
        foreach (var member in Members)
        {
            signer.Issue(GetPath($"etcd-serving-{member.Name}"), member.Host);
            signer.Issue(GetPath($"etcd-peer-{member.Name}"), member.Host);
        }
    }

    /// <summary>Starts a member that already has data.</summary>
    public void Start(EtcdMember member) => Start(member, "existing", "");

    /// <summary>Restarts one member at a time, as a new revision of the static pod does.</summary>
    public async Task RollOutAsync()
    {
        foreach (var member in Members)
        {
            await member.KillAsync();
            Start(member);
            await WaitUntilHealthyAsync();
        }
    }

    public async Task<EtcdMember> GetLeaderAsync()
    {
        var statuses = JsonNode.Parse(await EtcdctlAsync("endpoint", "status", "-w", "json"))!.AsArray();
        var leader = statuses.Single(s => $"{s!["Status"]!["leader"]}" == $"{s["Status"]!["header"]!["member_id"]}")!;
        return Members.Single(member => $"{leader["Endpoint"]}" == $"https://{member.Endpoint}");
    }

    public Task<string> EtcdctlAsync(params string[] arguments) =>
        RunningProcess.RunAsync(EtcdRelease.UnderTest.Etcdctl, [.. GetEtcdctlFlags(), .. arguments]);

    public Task WaitUntilHealthyAsync() => Condition.EventuallyAsync(
        async () =>
        {
            await using var etcdctl = RunningProcess.Start(EtcdRelease.UnderTest.Etcdctl, [.. GetEtcdctlFlags(), "endpoint", "health"]);
            await etcdctl.WaitForExitAsync(Timeout);
            return (etcdctl.ExitCode, etcdctl.Errors);
        },
        result => result.ExitCode == 0,
        Timeout,
        "every member is healthy");

    public async ValueTask DisposeAsync()
    {
        foreach (var member in Members)
        {
            await member.DisposeAsync();
        }

        _directory.Delete(recursive: true);
    }

    private string[] GetEtcdctlFlags() =>
        [$"--endpoints={Endpoints}", $"--cacert={CaBundle}", $"--cert={Client}.crt", $"--key={Client}.key"];

    private EtcdMember CreateMember(string name, string host)
    {
        var (release, serving, peer) = (EtcdRelease.UnderTest, GetPath($"etcd-serving-{name}"), GetPath($"etcd-peer-{name}"));

        // The unixs URL creates a socket in the working directory, so env changes it first.
        return new EtcdMember(release with { Etcd = "env" }, name, 2379, 2380, GetPath(name),
        [
            $"--chdir={_directory.FullName}", release.Etcd, "--logger=zap", "--snapshot-count=10000",
            EtcdRelease.IsOlderThan("3.6") ? "--experimental-initial-corrupt-check=true" : "--feature-gates=InitialCorruptCheck=true",
            $"--cert-file={serving}.crt", $"--key-file={serving}.key", $"--trusted-ca-file={CaBundle}", "--client-cert-auth=true",
            $"--peer-cert-file={peer}.crt", $"--peer-key-file={peer}.key", $"--peer-trusted-ca-file={CaBundle}",
            "--peer-client-cert-auth=true", $"--initial-advertise-peer-urls=https://{host}:2380", $"--listen-peer-urls=https://{host}:2380",
            $"--advertise-client-urls=https://{host}:2379", $"--listen-client-urls=https://{host}:2379,unixs://{host}:0",
            "--metrics=extensive", $"--listen-metrics-urls=https://{host}:9978",
        ])
        { Host = host };
    }

    private void Start(EtcdMember member, string state, string initialCluster) => member.Start(new Dictionary<string, string>
    {
        ["ETCD_NAME"] = member.Name,
        ["ETCD_DATA_DIR"] = GetPath(member.Name),
        ["ETCD_INITIAL_CLUSTER"] = initialCluster,
        ["ETCD_INITIAL_CLUSTER_STATE"] = state,
        ["ETCD_HEARTBEAT_INTERVAL"] = "100",
        ["ETCD_ELECTION_TIMEOUT"] = "1000",
        ["ETCD_QUOTA_BACKEND_BYTES"] = "8589934592",
        ["ETCD_CIPHER_SUITES"] = CipherSuites,
        ["ETCD_SOCKET_REUSE_ADDRESS"] = "true",
        ["ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL"] = "5s",
        ["ETCD_EXPERIMENTAL_WARNING_APPLY_DURATION"] = "200ms",
    });
}
