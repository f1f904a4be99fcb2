using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Faults;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Probing;

/// <summary>Behind a load balancer, the JSON gateway probe and the gRPC probes can reach different members with the same token.</summary>
public sealed class JsonGatewayTokenTests
{
    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Member_on_which_the_token_has_expired_has_a_working_gateway()
    {
        await using var etcd = await EtcdCluster.StartAsync(2, ["--auth-token-ttl=8"]);
        var (first, second) = (etcd.Members[0], etcd.Members[1]);
        foreach (var command in ProbeUser.SetupCommands)
        {
            await etcd.EtcdctlAsync(command);
        }

        await using var balancer = new TcpRelay(RelayMode.Forward, first.ClientPort);
        await using var file = new ConfigurationFile(
            $"clusters: [{{ name: default, endpoints: [{{ url: '{first.Endpoint}', json_gateway_url: 'http://{balancer.Endpoint}' }}] }}]");
        await using var exporter = await ExporterProcess.StartAsync(
        [
            "--config.file", file.Path, "--user", ProbeUser.Credentials,
            "--probe.interval", "1s", "--probe.timeout", ExporterProcess.LongTimeout,
        ]);
        await exporter.EventuallyAsync(
            s => s.Attempts(first, "get_local") >= 12 && IsWorking(s), "the second member has not seen the token for its lifetime");

        balancer.TargetPort = second.ClientPort;
        await balancer.SetModeAsync(RelayMode.Forward);

        await Condition.EventuallyAsync(HasRejectedFiveReadsAsync, Condition.Deadline, "the second member rejects the token");
        (await exporter.GetFindingsAsync()).Should().NotContainMatch("*JSON gateway*");
        await exporter.EventuallyAsync(IsWorking, "the gateway works");

        static bool IsWorking(Scrape scrape) => scrape.Text.Value("etcd_probe_json_gateway_success") == 1;

        async Task<bool> HasRejectedFiveReadsAsync() => Regex.IsMatch(
            await PlainHttp.TryGetAsync($"http://{second.Endpoint}/metrics") ?? "",
            """grpc_code="Unauthenticated",grpc_method="Range".*\} ([5-9]|\d\d)""");
    }
}
