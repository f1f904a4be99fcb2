using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.IntegrationTests.Cli.CheckData;

/// <summary>One run of <c>check-data -o json</c>, and the steps that its tests share.</summary>
internal sealed record CheckDataRun(int ExitCode, JsonNode Json)
{
    /// <summary>For a run in which every request gets a response. The others keep the default, because they wait for it.</summary>
    public static readonly string[] LongTimeout = ["--command-timeout", "30s"];

    public IEnumerable<string?> NotTested => Json["not_tested"]!.AsArray().Select(test => (string?)test!["test"]);

    public bool IsSafeToReplace => (bool)Json["safe_to_replace"]!;

    public JsonArray Members => Json["members"]!.AsArray();

    public static Task<CheckDataRun> RunAsync(EtcdCluster etcd, EtcdMember member, params string[] arguments) =>
        RunAsync(etcd.GetDataDirectory(member), etcd.Endpoints, ["--peer-url", etcd.GetNode(member).PeerUrl, .. arguments]);

    public static async Task<CheckDataRun> RunAsync(string path, string endpoints, params string[] arguments)
    {
        var (code, output, errors) = await ExporterProcess.RunAsync(
            ["check-data", path, "--endpoints", endpoints, "-o", "json", .. arguments]);
        output.Should().NotBeEmpty(errors);
        return new CheckDataRun(code, JsonNode.Parse(output)!);
    }

    /// <summary>Puts a key, and stops the member once it has applied the put. A graceful stop commits the database.</summary>
    public static async Task PutAndStopAsync(EtcdCluster etcd, EtcdMember member, string key, params string[] credentials)
    {
        await etcd.WaitForEtcdctlAsync([.. credentials, "put", key, "secret-value"], member);
        await member.StopAsync();
    }

    public static async Task<string> CopyAsync(EtcdCluster etcd, EtcdMember member)
    {
        var copy = Path.Combine(etcd.DataDirectory, $"copy-{Guid.NewGuid():N}");
        await RunningProcess.RunAsync("cp", ["-a", "--sparse=always", etcd.GetDataDirectory(member), copy]);
        return copy;
    }

    public static void Empty(EtcdCluster etcd, EtcdMember member) => Directory.Delete(etcd.GetDataDirectory(member), recursive: true);

    public static void PutBack(EtcdCluster etcd, EtcdMember member, string copy)
    {
        Empty(etcd, member);
        Directory.Move(copy, etcd.GetDataDirectory(member));
    }

    /// <summary>Starts the members, and waits until each serves a linearizable read.</summary>
    public static async Task StartServingAsync(EtcdCluster etcd, params EtcdMember[] members)
    {
        Array.ForEach(members, member => member.Start());
        foreach (var member in members)
        {
            await WaitForLogAsync(member, "serving client traffic");
            await etcd.WaitForEtcdctlAsync(["get", "health"], member);
        }
    }

    /// <summary>Starts a member that has no quorum, and waits until it serves its peer port.</summary>
    public static async Task StartWithoutQuorumAsync(EtcdMember member)
    {
        member.Start();
        await WaitForLogAsync(member, "serving peer traffic");
    }

    public void ShouldApprove(string reason = "passed") =>
        (ExitCode, (string?)Json["reason"]).Should().Be((0, reason), "{0}", Json.ToJsonString());

    public void ShouldRefuse(string reason, string runbook) =>
        (ExitCode, (string?)Json["reason"], (string?)Json["runbook"]).Should().Be((1, reason, runbook), "{0}", Json.ToJsonString());

    public void ShouldRejectLogin() => (ExitCode, (string?)Json["reason"]).Should().Be((2, "login"), "{0}", Json.ToJsonString());

    private static Task<string> WaitForLogAsync(EtcdMember member, string text) => Condition.EventuallyAsync(
        () => Task.FromResult(member.Log), log => log.Contains(text, StringComparison.Ordinal),
        Condition.Deadline, $"{member.Name} logs {text}");
}
